/** The name of the product, for a reader who was sent a page and has never seen one. */

import type { PageData } from '../../../report/web/embedded.ts';
import { t } from '../language/language.ts';
import { hasRealRuns } from '../reported-runs.ts';

/** The same in every language. */
const PRODUCT = 'Quorate';

export function Brand({ embedded }: { embedded: PageData }) {
  return (
    <span class="brand">
      <b>{PRODUCT}</b>{' '}
      <small>{t(hasRealRuns(embedded) ? 'failover tests' : 'cluster simulator')}</small>
    </span>
  );
}
