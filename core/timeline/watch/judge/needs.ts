/** Tells the recorder how much of a check's signal the rules will read. */

import { SHORT_WATCH_US } from '../durations.ts';
import { isActOfLaterStep } from './causes.ts';
import { isExpectedInRun } from './expected-change.ts';
import type { Watched } from './inquiry.ts';
import { repairDueUs } from './repairs.ts';
import { firstFalse, wasRecordedFor } from './signals.ts';

type InProgress = Pick<Watched, 'check' | 'watch' | 'record' | 'profile'>;

/**
 * Whether the check must still be recorded. After a fall, a later check may yet show that the change was expected, so
 * recording goes on until the check has been true again for the length of a short watch.
 */
export function isSignalNeeded(progress: InProgress): boolean {
  const { check, watch, record } = progress;
  const fall = firstFalse(check, watch.forUs);
  if (!check.after || !fall) return !wasRecordedFor(check, watch.forUs);
  if (!watch.early && isActOfLaterStep(check, record, fall)) return false;
  if (watch.kind === 'short' && isExpectedInRun(progress, fall)) return false;
  const last = check.after.samples.at(-1)!;
  return last.truth !== true || check.after.until < last.time + SHORT_WATCH_US;
}

/** The time until which the run must go on after its last step. The long watch itself is left to a replay. */
export function runNeededUntilUs(progress: InProgress): number {
  const { check, watch, profile } = progress;
  if (firstFalse(check, watch.forUs)) return 0;
  const shortEndUs = profile.hasShortWatch ? check.passedUs + SHORT_WATCH_US : 0;
  return Math.max(shortEndUs, watch.kind === 'long' ? repairDueUs(progress) : 0);
}
