/**
 * Decides whether a later check expects the fall of an earlier one. It must pass while the earlier one is not true,
 * and do one of two things:
 *
 * - Contradict it: `is: running`, and later `is: gone` for the same process.
 * - Succeed it, as the stages of a failover do: "the lock is gone", and later "another NameNode is active".
 *
 * The order of events cannot tell the next stage from something that merely came next. So the two checks must also be
 * related: by their subjects, or by one step without which neither change happens.
 */

import { INSTANT_US, REPLAY_JITTER_US } from '../durations.ts';
import type { Experiment } from '../experiment.ts';
import { NEVER, type RecordedCheck } from '../record.ts';
import { hasWaited, hasWaitedForCause } from './causes.ts';
import type { Inquiry, Watched } from './inquiry.ts';
import { checkIn } from './replays.ts';
import {
  crashesBefore,
  type Fall,
  firstFalse,
  pastSince,
  truthAt,
  turnedTrueUs,
} from './signals.ts';
import { haveSameSubject, isAboutAny, isOnAny, overlap } from './subjects.ts';

/** The part of `isExpected` that needs no replay. */
export function isExpectedBySubject(watched: Watched, fall: Fall): boolean {
  const { check, record, watch } = watched;
  const mayBeStage = watch.kind === 'short' || hasWaited(check, record);
  return laterChecks(watched, fall).some(
    (later) =>
      contradicts(later, check) ||
      (mayBeStage && succeeds(later, watched, fall) && overlap(later.subjects, check.subjects)),
  );
}

export function* isExpected(watched: Watched, fall: Fall): Inquiry<boolean> {
  const { check, watch, canReplay } = watched;
  const candidates = yield* withPastOfFall(laterChecks(watched, fall), watched, fall);
  if (candidates.some((later) => contradicts(later, check))) return true;
  const successors = candidates.filter((later) => succeeds(later, watched, fall));
  if (successors.length === 0) return false;
  // A check that comes straight after the fault, and has not reacted to it, describes no stage of the failover.
  if (watch.kind === 'long' && !(yield* hasWaitedForCause(watched, fall))) return false;
  if (!canReplay || successors.some(({ subjects }) => overlap(subjects, check.subjects)))
    return true;
  return yield* haveCommonCause(successors, watched, fall);
}

/** The checks that passed while this one was not true. Those after new harm to its hosts are about that harm. */
function laterChecks({ check, record }: Watched, fall: Fall): RecordedCheck[] {
  if (fall.truth !== false) return [];
  const nextHarm = record.actions.find(
    ({ beganUs, harmUs, hosts }) =>
      harmUs !== undefined && beganUs >= fall.time && isOnAny(check.subjects, hosts),
  );
  return record.checks.filter(({ owner, passedUs }) => {
    const isStep = owner === 'expect' || owner === 'wait';
    if (!isStep || passedUs <= check.passedUs || passedUs > (nextHarm?.beganUs ?? NEVER))
      return false;
    // The later check may learn of the change first.
    const isAtFall = Math.abs(passedUs - fall.time) <= INSTANT_US;
    return isAtFall || (passedUs > fall.time && (truthAt(check, passedUs) ?? true) !== true);
  });
}

function contradicts(later: RecordedCheck, check: RecordedCheck): boolean {
  const [truthAtPass = true] = pastSince(later, check.passedUs);
  return truthAtPass !== true && haveSameSubject(later.subjects, check.subjects);
}

/**
 * Whether `later` turned true as the check fell. If the check had asserted a new state, as opposed to a recovery,
 * `later` may also turn true after that. A crash is no stage: only a check of that process can expect it.
 */
function succeeds(later: RecordedCheck, { check, record }: Watched, fall: Fall): boolean {
  const turnedUs = turnedTrueUs(later);
  if (turnedUs === undefined || turnedUs < fall.time - INSTANT_US) return false;
  const isAtFall = turnedUs <= fall.time + INSTANT_US;
  const crashed = crashesBefore(fall, record);
  if (crashed.length > 0) return isAtFall && isAboutAny(later.subjects, crashed);
  return isAtFall || assertsNewState(check);
}

function assertsNewState(check: RecordedCheck): boolean {
  const values = pastSince(check, 0);
  return values.length > 1 && values.indexOf(true) === values.length - 1;
}

/** The run records each check only from the fault before it. If that came after the fall, a replay records the rest. */
function* withPastOfFall(
  candidates: RecordedCheck[],
  watched: Watched,
  fall: Fall,
): Inquiry<RecordedCheck[]> {
  const lacking = candidates.filter(({ past }) => (past[0]?.time ?? NEVER) > fall.time);
  if (lacking.length === 0 || !watched.canReplay) return candidates;
  const result = yield recordTogether(watched.check, lacking);
  return candidates.map((later) => checkIn(result, later.id) ?? later);
}

/** Finds the latest step without which the check does not fall, and tests whether a successor depends on it too. */
function* haveCommonCause(
  successors: readonly RecordedCheck[],
  { check, record }: Watched,
  fall: Fall,
): Inquiry<boolean> {
  for (const { step } of record.actions.filter(({ beganUs }) => beganUs < fall.time).reverse()) {
    const result = yield { ...recordTogether(check, successors), omitted: [step] };
    if (!result.isComplete) return false;
    const replayed = checkIn(result, check.id);
    if (replayed && firstFalse(replayed, NEVER)) continue;
    return successors.some(({ id }) => {
      const later = checkIn(result, id);
      return !later || (later.past.length > 0 && turnedTrueUs(later) === undefined);
    });
  }
  return false;
}

function recordTogether(check: RecordedCheck, later: readonly RecordedCheck[]): Experiment {
  const last = later.at(-1)!;
  const checks = [check, ...later].map(({ id }) => ({
    id,
    forUs: id === check.id ? last.passedUs - check.passedUs + REPLAY_JITTER_US : 0,
    isFromTimelineEnd: false,
    asksClients: false,
  }));
  return { checks, actionCount: last.actionCount, recordsPast: true };
}
