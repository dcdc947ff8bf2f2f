/** Says how reliably a finding with real processes fails. */

import { pluralize } from '../../../report/text/units.ts';
import type { Reproduction } from '../exploration.ts';

export function describeReproduction({ reruns, failed }: Reproduction): string {
  if (reruns === 0) return 'It failed once, and no rerun reached a verdict.';
  return `It reproduced in ${failed} of ${pluralize(reruns, 'rerun')}.`;
}
