/**
 * The short watch: a check must stay true in the timeline as it is written, unless that changes it or expects it to
 * change.
 *
 * If the check falls (stops being true), the outcome is one of these:
 *
 * - `transient`: it passed on a state that ends by itself, and that state ended normally.
 * - `expected`: a later check asserts the change (expected-change.ts).
 * - `changed`: the timeline itself caused the fall (causes.ts).
 * - `unverified`: only a replay could tell, and none was possible or complete.
 * - `failed`: nothing excuses the fall.
 *
 * Load means running workloads. ../record.ts defines the other terms, and inquiry.ts explains the generators.
 */

import type { RecordedCheck, WatchRecord } from '../record.ts';
import {
  type Interference,
  interferenceWith,
  isActOfLaterStep,
  sameFallWithinUs,
  showsCrash,
} from './causes.ts';
import { isExpected, isExpectedInRun } from './expected-change.ts';
import type { Inquiry, Outcome, Watched } from './inquiry.ts';
import {
  isNormalEnd,
  outcomeWithoutFall,
  type Replayed,
  watchInReplay,
  watchUnderLoad,
} from './replays.ts';
import {
  type Fall,
  firstFalseOrLost,
  turnedTrueUs,
  wasRecordedFor,
  wasUnknownBy,
} from './signals.ts';

export function* judgeShortWatch(watched: Watched): Inquiry<Outcome> {
  const { check, record, watch } = watched;
  // A step with `for` has already shown that its check lasts. It remains to test that with the workloads running.
  const fall = check.forUs === undefined ? firstFalseOrLost(check, watch.forUs) : undefined;
  if (!fall) return yield* judgeWithoutFall(watched);
  if (isNormalEnd(watched, fall)) return { kind: 'transient' };
  if (isExpectedInRun(watched, fall)) return { kind: 'expected' };

  const outcome =
    watched.canReplay && fellAfterWorkloads(check, record, fall)
      ? yield* judgeInReplay(watched)
      : yield* judgeFall(watched, { check, record }, fall);
  const needsExcuse = outcome.kind === 'failed' || outcome.kind === 'unverified';
  return needsExcuse && (yield* isExpected(watched, fall)) ? { kind: 'expected' } : outcome;
}

/** Whether the workloads stopped between the check's pass and its fall. That alone may have made the check false. */
export function fellAfterWorkloads(check: RecordedCheck, record: WatchRecord, fall: Fall): boolean {
  const { timeUs } = record.timelineEnd;
  return record.hasWorkloads && check.passedUs <= timeUs && timeUs < fall.time;
}

function* judgeWithoutFall(watched: Watched): Inquiry<Outcome> {
  const { check, watch, canReplay } = watched;
  const isCutShort = check.forUs === undefined && !wasRecordedFor(check, watch.forUs);
  if (canReplay && (isCutShort || lackedLoad(watched))) return yield* judgeInReplay(watched);
  if (isCutShort || (check.readsMeasure && lackedLoad(watched))) return { kind: 'unverified' };
  return { kind: 'lasted', isClean: !wasUnknownBy(check, check.passedUs + watch.forUs) };
}

/** Whether the check was true when the workloads stopped, but had not been so for a whole watch since the last action. */
function lackedLoad({ check, record, watch }: Watched): boolean {
  const { timeUs, actionCount } = record.timelineEnd;
  if (!record.hasWorkloads || (check.passedUs > timeUs && !check.isFinal)) return false;
  const trueSinceUs = turnedTrueUs(check) ?? 0;
  if (trueSinceUs > timeUs || check.passedUs + watch.forUs <= timeUs) return false;
  const lastChangeUs = Math.max(
    trueSinceUs,
    record.actions[actionCount - 1]?.endedUs ?? 0,
    record.faultChangesUs.findLast((changeUs) => changeUs <= timeUs) ?? 0,
  );
  return check.forUs !== undefined || timeUs - lastChangeUs < watch.forUs;
}

/** Repeats the whole timeline, and keeps the workloads running after it. */
function* judgeInReplay(watched: Watched): Inquiry<Outcome> {
  const actionCount = Math.max(
    watched.record.timelineEnd.actionCount,
    watched.check.isFinal ? 0 : watched.check.actionCount,
  );
  const replayed = yield* watchUnderLoad(watched, { actionCount });
  const { check, record, fall } = replayed;
  if (!check || !record || !fall) return outcomeWithoutFall(replayed);
  if (isNormalEnd(watched, fall)) return { kind: 'transient' };
  return yield* judgeFall(watched, { check, record }, fall);
}

/**
 * Fails the check unless the timeline has caused its fall. The second argument is the run or replay that shows it.
 *
 * If the timeline did something between the pass and the fall, a replay leaves that out. A check that still falls by
 * about the same time has fallen by itself, and fails unless that is the state's normal end (`isNormalEnd`).
 */
function* judgeFall(
  watched: Watched,
  { check, record }: Pick<Watched, 'check' | 'record'>,
  fall: Fall,
): Inquiry<Outcome> {
  const { watch, canReplay } = watched;

  // `since` asks about a past moment, after which a restart policy was free to act.
  const followsRestart = record.daemonStartsUs.some(
    (timeUs) => timeUs > check.passedUs && timeUs <= fall.time,
  );
  if (check.hasLapsed && followsRestart && !showsCrash(check, record, fall))
    return { kind: 'changed' };

  const interference = interferenceWith(check, record, fall);
  if (!interference) return { kind: 'failed', watch: 'short', fall };

  // A later step's own act excuses the fall, but not for an early check: the step may have masked the delayed effect of
  // an earlier disruption, so such a check always gets its whole watch in a replay.
  if (!watch.early && isActOfLaterStep(check, record, fall)) return { kind: 'changed' };
  if (!canReplay) return { kind: 'unverified' };

  if (watch.early) return yield* judgeEarlyCheckAlone(watched, fall, interference);
  return yield* judgeCheckAlone(watched, fall, interference);
}

function* judgeCheckAlone(
  watched: Watched,
  fall: Fall,
  { firstUs, variation }: Interference,
): Inquiry<Outcome> {
  const withinUs = Math.min(watched.watch.forUs, sameFallWithinUs(fall, firstUs));
  const { replayed, repeatedFall } = yield* tryToRepeatFall(watched, fall, withinUs, variation);

  if (repeatedFall) return outcomeOfUnprovokedFall(watched, repeatedFall);
  return replayed.isComplete ? { kind: 'changed' } : outcomeWithoutFall(replayed);
}

/** Keeps the parallel steps in the replay, since the check may have passed before they took effect. */
function* judgeEarlyCheckAlone(
  watched: Watched,
  fall: Fall,
  interference: Interference,
): Inquiry<Outcome> {
  const { omitted: _parallelSteps, ...variation } = interference.variation;
  const withinUs = watched.watch.forUs;
  const { replayed, repeatedFall } = yield* tryToRepeatFall(watched, fall, withinUs, variation);

  if (repeatedFall) return outcomeOfUnprovokedFall(watched, repeatedFall);
  return outcomeWithoutFall(replayed);
}

function* tryToRepeatFall(
  watched: Watched,
  fall: Fall,
  withinUs: number,
  variation: Interference['variation'],
): Inquiry<{ replayed: Replayed; repeatedFall: Fall | undefined }> {
  // A check is lost if it became unknown and stayed so. Only a recording of the whole watch can show that again.
  const isLost = fall.truth === 'unknown';
  const recordedUs = isLost ? watched.watch.forUs : withinUs;
  const replayed = yield* watchInReplay(watched, recordedUs, variation);

  if (!isLost || !replayed.check) return { replayed, repeatedFall: replayed.fall };
  return { replayed, repeatedFall: firstFalseOrLost(replayed.check, withinUs) };
}

function outcomeOfUnprovokedFall(watched: Watched, fall: Fall): Outcome {
  if (isNormalEnd(watched, fall)) return { kind: 'transient' };
  return { kind: 'failed', watch: 'short', fall };
}
