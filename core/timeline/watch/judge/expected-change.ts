/**
 * Decides whether a later check expects the fall of an earlier one. It must pass while the earlier one is not true,
 * and do one of three things:
 *
 * - Contradict it: `is: running`, and later `is: gone` for the same process.
 * - See the same change: "the lock exists", and later "a session has expired".
 * - Follow it, as the phases of a failover do: "the lock is gone", and later "another NameNode is active".
 *
 * The order of events cannot tell the next phase from something that merely came next. So two phases must also be
 * related: by their subjects, or by a step without which neither happens.
 *
 * A fall is the moment at which a check that has passed stops being true. ../record.ts defines the other terms.
 */

import { INSTANT_US, REPLAY_JITTER_US } from '../durations.ts';
import type { Experiment, ExperimentResult } from '../experiment.ts';
import {
  type Action,
  NEVER,
  type RecordedCheck,
  type StepId,
  type WatchRecord,
} from '../record.ts';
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
import { hasWaited, hasWaitedForCause } from './waits.ts';

type Recorded = Pick<Watched, 'check' | 'record' | 'watch'>;

/** The part of `isExpected` that needs no replay. */
export function isExpectedInRun(watched: Recorded, fall: Fall): boolean {
  const { check, watch } = watched;
  if (watch.kind === 'short' && endsWhileOutputIsAwaited(watched, fall)) return true;
  const mayBePhase = watch.kind === 'short' || hasWaited(watched);
  return laterChecks(watched, fall).some(
    (later) =>
      contradicts(later, watched, fall) ||
      (mayBePhase && canBeNextPhase(later, watched, fall) && isPlainlyRelated(later, check, fall)),
  );
}

/**
 * Applies the rules above. A contradiction is enough. Otherwise a later check must fit in time (`canBeNextPhase`), and be
 * related: plainly, or by a common cause, which costs replays and so is tried last. Without replays, it is assumed to
 * be related.
 */
export function* isExpected(watched: Watched, fall: Fall): Inquiry<boolean> {
  const { check, watch, canReplay } = watched;
  const candidates = yield* withPastOfFall(laterChecks(watched, fall), watched, fall);
  if (candidates.some((later) => contradicts(later, watched, fall))) return true;
  const successors = candidates.filter((later) => canBeNextPhase(later, watched, fall));
  if (successors.length === 0) return false;
  // A check that comes straight after the fault, and has not reacted to it, describes no phase of the failover.
  if (watch.kind === 'long' && !(yield* hasWaitedForCause(watched, fall))) return false;
  if (!canReplay || successors.some((later) => isPlainlyRelated(later, check, fall))) return true;
  return yield* haveCommonCause(successors, watched);
}

/**
 * Returns the later checks that passed while this check was not true. Stops at the next disruptive action on its
 * subject, since the checks after that action describe its effects instead.
 */
function laterChecks({ check, record }: Recorded, fall: Fall): RecordedCheck[] {
  // queries.ts has the rule for a query.
  if (fall.truth !== false || check.owner === 'query') return [];

  const nextDisruption = record.actions.find(
    (action) =>
      action.disruptedUs !== undefined &&
      action.beganUs >= fall.time &&
      mayAffect(action, check, record),
  );

  return record.checks.filter(({ owner, passedUs }) => {
    const isStep = owner === 'expect' || owner === 'wait';
    if (!isStep || passedUs <= check.passedUs || passedUs > (nextDisruption?.beganUs ?? NEVER))
      return false;
    // The later check may learn of the change first.
    const isAtFall = Math.abs(passedUs - fall.time) <= INSTANT_US;
    return isAtFall || (passedUs > fall.time && (truthAt(check, passedUs) ?? true) !== true);
  });
}

/**
 * Whether an action may affect the check's subject. A subject without hosts, such as a znode, may depend on any daemon,
 * and on any host that an earlier action has touched.
 */
function mayAffect(
  { hosts, stopped }: Action,
  check: RecordedCheck,
  { actions }: WatchRecord,
): boolean {
  if (check.subjects.some((subject) => subject.hosts)) {
    const isOfSameRole = stopped.some(({ role }) =>
      check.subjects.some(({ name }) => name === role),
    );
    return isOfSameRole || isOnAny(check.subjects, hosts);
  }
  const touchedHosts = actions.slice(0, check.actionCount).flatMap((earlier) => earlier.hosts);
  return stopped.length > 0 || hosts.some((host) => touchedHosts.includes(host));
}

/**
 * Whether `later` has the same subject, and was not yet true when `check` passed. An unrecorded past gives false.
 *
 * Equal options do not show that two different checks look at one thing: `shard: orders` and `backup: orders` do not.
 * They do if the one turns true just as the other falls, like `down: m1` and `up: m1`.
 */
function contradicts(later: RecordedCheck, { check }: Recorded, fall: Fall): boolean {
  const [truthAtPass = true] = pastSince(later, check.passedUs);
  const sharesDerived = turnsTrueAt(fall, later);
  return truthAtPass !== true && haveSameSubject(later.subjects, check.subjects, sharesDerived);
}

/**
 * Whether `later` can be the next phase after the check: it turned true just as the check fell. If the check asserted a
 * new state and not a recovery, `later` may also turn true, or complete its `for`, afterwards. If a daemon has crashed,
 * `later` counts only if it is about that daemon, and turned true at the fall.
 */
function canBeNextPhase(later: RecordedCheck, { check, record }: Recorded, fall: Fall): boolean {
  const crashed = crashesBefore(fall, record);
  if (turnsTrueAt(fall, later)) return crashed.length === 0 || isAboutAny(later.subjects, crashed);
  const turnedUs = turnedTrueUs(later);
  const comesAfter = turnedUs !== undefined && turnedUs + (later.forUs ?? 0) > fall.time;
  return comesAfter && crashed.length === 0 && assertsNewState(check);
}

function isPlainlyRelated(later: RecordedCheck, check: RecordedCheck, fall: Fall): boolean {
  return turnsTrueAt(fall, later) || overlap(later.subjects, check.subjects);
}

export function turnsTrueAt(fall: Fall, later: RecordedCheck): boolean {
  return Math.abs((turnedTrueUs(later) ?? NEVER) - fall.time) <= INSTANT_US;
}

/**
 * A command with `within` may be waiting for the next phase. It has neither a subject nor a signal that could refute
 * this.
 */
function endsWhileOutputIsAwaited({ check, record }: Recorded, fall: Fall): boolean {
  if (!assertsNewState(check) || crashesBefore(fall, record).length > 0) return false;
  return Object.values(record.steps).some(
    ({ awaitsOutput, beganUs, endedUs }) =>
      awaitsOutput && beganUs <= fall.time && truthAt(check, endedUs) === false,
  );
}

/** Whether the check passed on being true for the first time. True, false, true would be a recovery instead. */
export function assertsNewState(check: RecordedCheck): boolean {
  const values = pastSince(check, 0);
  return values.length > 1 && values.indexOf(true) === values.length - 1;
}

/** The run records each check only from the fault before it. If that came after the fall, a replay records the rest. */
function* withPastOfFall(
  candidates: RecordedCheck[],
  watched: Watched,
  fall: Fall,
): Inquiry<RecordedCheck[]> {
  const withoutPast = candidates.filter(({ past }) => (past[0]?.time ?? NEVER) > fall.time);
  if (withoutPast.length === 0 || !watched.canReplay) return candidates;
  const result = yield recordTogether(watched.check, withoutPast);
  return candidates.map((later) => checkIn(result, later.id) ?? later);
}

/**
 * Whether the check and one of its successors result from the same step. Omits the earlier actions in replays, latest
 * first, until the check no longer passes and then falls, and tests whether a successor is affected too. Either of two
 * faults may suffice for a failover, so each action is omitted together with the disruptive ones after it.
 */
function* haveCommonCause(
  successors: readonly RecordedCheck[],
  { check, record }: Recorded,
): Inquiry<boolean> {
  const earlier = record.actions
    .slice(0, check.actionCount)
    .filter(({ beganUs }) => beganUs <= turnedTrueUs(check)!);

  const laterDisruptions: StepId[] = [];
  for (const { step, disruptedUs } of earlier.reverse()) {
    const result = yield {
      ...recordTogether(check, successors),
      omitted: [step, ...laterDisruptions],
    };
    if (!result.isComplete) return false;
    const replayed = checkIn(result, check.id);
    if (!replayed || !firstFalse(replayed, NEVER))
      return successors.some((later) => !turnsTrueOnTime(later, record, result));
    if (disruptedUs !== undefined) laterDisruptions.push(step);
  }

  return false;
}

/** Whether the check turns true in a replay when it did in the run, give or take the delay of the steps before it. */
function turnsTrueOnTime(
  check: RecordedCheck,
  record: WatchRecord,
  result: ExperimentResult,
): boolean {
  const replayed = checkIn(result, check.id);
  const turnedInReplayUs = (replayed && turnedTrueUs(replayed)) ?? NEVER;
  const shiftUs = turnedInReplayUs - turnedTrueUs(check)!;

  const lastActionIndex = check.actionCount - 1;
  const endInRunUs = record.actions[lastActionIndex]?.endedUs ?? NEVER;
  const endInReplayUs = result.record?.actions[lastActionIndex]?.endedUs ?? NEVER;
  const delayUs = endInReplayUs > endInRunUs ? endInReplayUs - endInRunUs : 0;
  return shiftUs !== NEVER && shiftUs >= -REPLAY_JITTER_US && shiftUs <= delayUs + REPLAY_JITTER_US;
}

/** A replay that records the past of all these checks, and follows `check` until the last of `later` has passed. */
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
