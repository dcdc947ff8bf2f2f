/** Links that repeat a failed run, and then give the user its terminals. */

import type { Failure } from '../../../core/result/failure.ts';
import { toFragment } from '../address.ts';
import type { Run } from '../finished-run.ts';
import { t } from '../language/language.ts';

export function ShellLinks({ run, failure }: { run: Run; failure: Failure }) {
  const { file, index, seed } = run;
  const lab = { screen: 'lab', file, index, seed } as const;

  return (
    <p class="shell-links">
      {t('Open a shell:')}
      <a class="button" href={toFragment(lab)}>
        {t('at the failure')}
      </a>
      {failure.step && (
        <a class="button" href={toFragment({ ...lab, before: failure.step })}>
          {t('before the failed step')}
        </a>
      )}
    </p>
  );
}
