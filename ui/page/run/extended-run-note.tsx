/** The note that says when a failed check would have passed: "48.5 s after the deadline". */

import { formatTimestamp, humanDuration } from '../../../report/text/units.ts';
import { t } from '../language/language.ts';
import type { ExtendedRun } from './extended-run.ts';

interface ExtendedRunNoteProps {
  /** Undefined while the extended run is in progress. */
  readonly extended: ExtendedRun | undefined;
  readonly deadlineMs: number;
  readonly isShown: boolean;
  onShow(isShown: boolean): void;
}

export function ExtendedRunNote({ extended, deadlineMs, isShown, onShow }: ExtendedRunNoteProps) {
  if (!extended) {
    return <p class="note">{t('Running longer, to see whether the check would have passed …')}</p>;
  }

  const { passedAtMs, longerMs } = extended;
  if (passedAtMs === undefined) {
    const more = humanDuration(longerMs);
    return <p class="note">{t('It would still have failed {more} later.', { more })}</p>;
  }

  const times = { time: formatTimestamp(passedAtMs), late: humanDuration(passedAtMs - deadlineMs) };
  return (
    <p class="note">
      {t('It would have passed at {time} s, {late} after the deadline.', times)}{' '}
      <button type="button" class="link" onClick={() => onShow(!isShown)}>
        {t(isShown ? 'Back to the run' : 'Why did it take so long?')}
      </button>
    </p>
  );
}
