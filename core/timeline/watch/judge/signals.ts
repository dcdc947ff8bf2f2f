/** Reads the recorded signal of a check, and what happened around it. */

import type { Truth } from '../../../base/util/truth.ts';
import { stretches } from '../../temporal/signal.ts';
import type { Action, CheckSample, DaemonExit, RecordedCheck, WatchRecord } from '../record.ts';

/** The moment at which a check stopped being true. */
export interface Fall extends CheckSample {
  /** The time since the check passed. */
  readonly afterUs: number;
  /** The check had passed on a transient state, which has now ended normally. */
  readonly isProgress: boolean;
}

/** Returns the first moment at which the check was false, if that came within `forUs`. */
export function firstFalse(check: RecordedCheck, forUs: number): Fall | undefined {
  return toFall(
    check,
    check.after?.samples.find(({ truth }) => truth === false),
    forUs,
  );
}

/** Like `firstFalse`, but also counts a check that became unknown, and still was when its recording ended. */
export function firstFalseOrLost(check: RecordedCheck, forUs: number): Fall | undefined {
  const last = check.after?.samples.at(-1);
  const isLost = last?.truth === 'unknown' && wasRecordedFor(check, forUs);
  return firstFalse(check, forUs) ?? (isLost ? toFall(check, last, forUs) : undefined);
}

function toFall(
  check: RecordedCheck,
  sample: CheckSample | undefined,
  forUs: number,
): Fall | undefined {
  if (!sample || sample.time > check.passedUs + forUs) return undefined;
  const isProgress = check.isTransient && !sample.isSetback;
  return { ...sample, afterUs: sample.time - check.passedUs, isProgress };
}

export function wasRecordedFor({ after, passedUs }: RecordedCheck, forUs: number): boolean {
  return after !== undefined && after.until >= passedUs + forUs;
}

export function wasUnknownBy({ after }: RecordedCheck, timeUs: number): boolean {
  return after?.samples.some(({ time, truth }) => truth === 'unknown' && time <= timeUs) ?? true;
}

/** The value at a time after the check has passed. Undefined if that time was not recorded. */
export function truthAt({ after }: RecordedCheck, timeUs: number): Truth | undefined {
  if (!after || after.until < timeUs) return undefined;
  return after.samples.findLast(({ time }) => time <= timeUs)?.truth ?? true;
}

/** The recorded values from `fromUs` until the check passed, in order. */
export function pastSince({ past, passedUs }: RecordedCheck, fromUs: number): Truth[] {
  return stretches({ samples: past, until: passedUs }, fromUs).map(({ truth }) => truth);
}

/** When the check last turned true before it passed. Undefined if it was true for all of its recorded past. */
export function turnedTrueUs({ past, passedUs }: RecordedCheck): number | undefined {
  const last = past.findLastIndex(({ truth }) => truth !== true);
  return last === -1 ? undefined : (past[last + 1]?.time ?? passedUs);
}

/** The crashes after the check passed, up to its fall. */
export function crashesBefore(fall: Fall, { crashes }: WatchRecord): DaemonExit[] {
  return crashes.filter(({ timeUs }) => timeUs > fall.time - fall.afterUs && timeUs <= fall.time);
}

/**
 * Whether an action that began before the check had caused a disruption by then. A parallel command counts only once it
 * has ended.
 */
export function isDisruptionBefore(
  { passedUs }: RecordedCheck,
  { isFault, disruptedUs, endedUs }: Action,
): boolean {
  return isFault || (disruptedUs !== undefined && endedUs <= passedUs);
}
