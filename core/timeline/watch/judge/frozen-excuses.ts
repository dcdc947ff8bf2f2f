/**
 * The further excuses of strict levels 3 and 4, which are frozen as they were released.
 *
 * Those levels watched fewer checks, and went by the order of events where the judge now asks for a cause. "Kill a
 * daemon, it is gone, wait for a new leader" passed although systemd had restarted the daemon meanwhile, because a
 * later step was waiting at that time. Such a scenario may well be true, so it must keep passing at its level.
 *
 * The judge applies today's rules at every level, and comes here only with a check that they reject. If one of these
 * excuses applies, the check still gets its note, but under a rule of level 5. So this file can only make the older
 * levels more lenient, and never affects a verdict of level 5. Add nothing to it: a new rule of the watch is turned on
 * by core/scenario/watch-levels.ts instead.
 *
 * ../record.ts defines disruption, damage and fall, and inquiry.ts explains the generators.
 */

import { INSTANT_US, SHORT_WATCH_US } from '../durations.ts';
import { type Action, NEVER, type RecordedCheck } from '../record.ts';
import { actionsBefore } from './causes.ts';
import { assertsNewState, turnsTrueAt } from './expected-change.ts';
import type { Inquiry, Outcome, Watched } from './inquiry.ts';
import { repairDueUs, repairInRun } from './repairs.ts';
import { isClean, watchInReplay } from './replays.ts';
import { judgeShortWatch } from './short-watch.ts';
import {
  crashesBefore,
  type Fall,
  firstFalse,
  firstFalseOrLost,
  pastSince,
  truthAt,
} from './signals.ts';
import { hasWaited } from './waits.ts';

/** The peers of a killed daemon notice its closed connections within this time. */
const DIRECT_EFFECT_US = 100_000;

const UNWATCHED: Outcome = { kind: 'changed' };

/** Returns the outcome by the rules of the frozen levels, or undefined if they reject the check too. */
export function* findFrozenExcuse(
  watched: Watched,
  outcome: Outcome,
): Inquiry<Outcome | undefined> {
  const { check, watch, rules } = watched;
  if (rules.longWatch === 'too-soon') return yield* lastsWithSlowWorkloads(watched, outcome);
  if (wasUnwatched(watched)) return UNWATCHED;
  if (watch.wasUnknown) return yield* judgeAsIfItHadReacted(watched);

  const fallInRun = firstFalse(check, NEVER);
  if (fallInRun && coincidesWithLaterStep(watched, fallInRun)) return { kind: 'expected' };
  if (watch.kind === 'short') {
    const isChanged =
      coincidesWithDisruption(watched) || (yield* followsFaultChange(watched, outcome));
    return isChanged ? { kind: 'changed' } : undefined;
  }

  return repairBefore(fallInRun, watched) ?? (yield* lastsWithSlowWorkloads(watched, outcome));
}

/** These levels trust a `for` of the user's own, a group that ends with a wait, and most steps with `since`. */
function wasUnwatched({ check, record, rules }: Watched): boolean {
  if (check.forUs !== undefined || check.isOfWaitingGroup) return true;

  const lapsed = record.checks.find(
    ({ hasLapsed, stepAt, actionCount }) =>
      hasLapsed && stepAt === check.stepAt && actionCount === check.actionCount,
  );
  if (!lapsed) return false;

  const changesUs = [
    ...record.actions.slice(0, check.actionCount).map(({ beganUs }) => beganUs),
    ...record.faultChangesUs,
    ...record.daemonStartsUs,
  ];
  const isDisturbed = changesUs.some(
    (timeUs) => timeUs > check.passedUs && timeUs <= check.stepEndedUs,
  );
  const hasLapsedSoon = check.hasLapsed && firstFalseOrLost(check, SHORT_WATCH_US) !== undefined;
  return isDisturbed || !hasLapsedSoon || !rules.hasShortWatch;
}

/** A moment of unknown, as during an election, counts as a reaction to the fault. That leaves only the short watch. */
function* judgeAsIfItHadReacted(watched: Watched): Inquiry<Outcome | undefined> {
  const watch = { kind: 'short', forUs: SHORT_WATCH_US, early: undefined } as const;
  const reacted = { ...watched, watch };

  const outcome = yield* judgeShortWatch(reacted);
  const isRejected =
    outcome.kind === 'failed' || (outcome.kind === 'unverified' && watched.canReplay);
  if (isRejected) return yield* findFrozenExcuse(reacted, outcome);
  return outcome.kind === 'unverified' ? UNWATCHED : outcome;
}

/** Whether a later step was waiting at the fall, or saw a change of its own then. It need not be related to the check. */
function coincidesWithLaterStep(watched: Watched, fall: Fall): boolean {
  const { check, record, watch } = watched;
  const hasOtherCause = actionsBefore(fall, check, record).some(
    (action) => isHit(action) || action.endedUs >= fall.time,
  );
  if (watch.kind === 'long' && (hasOtherCause || !hasWaited(watched))) return false;

  const nextHit = record.actions.find((action) => isHit(action) && action.beganUs >= fall.time);
  const endsWhileFalse = (endedUs: number) =>
    endedUs >= fall.time - INSTANT_US &&
    endedUs <= (nextHit?.beganUs ?? NEVER) &&
    truthAt(check, Math.max(endedUs, fall.time)) !== true;
  const laterChecks = record.checks.filter(
    (later) => later.passedUs > check.passedUs && endsWhileFalse(later.passedUs),
  );
  if (laterChecks.some((later) => turnsTrueAt(fall, later))) return true;
  if (!assertsNewState(check) || crashesBefore(fall, record).length > 0) return false;

  const wasStepWaiting = Object.values(record.steps).some(
    ({ hasWithin, beganUs, endedUs }) =>
      hasWithin && endedUs > check.stepEndedUs && beganUs <= fall.time && endsWhileFalse(endedUs),
  );
  const changesAfterFall = (later: RecordedCheck) =>
    pastSince(later, fall.time - INSTANT_US).length > 1;
  return wasStepWaiting || laterChecks.some(changesAfterFall);
}

/** Whether any step was causing a disruption at the fall, or came soon after a check that then became unknown. */
function coincidesWithDisruption({ check, record, watch }: Watched): boolean {
  const fall = firstFalseOrLost(check, SHORT_WATCH_US);
  if (!fall || watch.early) return false;

  if (fall.truth === 'unknown') {
    const nextAction = record.actions[check.actionCount];
    if (nextAction && nextAction.beganUs < check.passedUs + SHORT_WATCH_US) return true;
  }
  if (crashesBefore(fall, record).length > 0) return false;

  const parallelActions = record.actions
    .slice(0, check.actionCount)
    .filter(({ endedUs }) => endedUs > check.passedUs);
  const laterHits = record.actions.slice(check.actionCount).filter(isHit);
  const sleeps = Object.values(record.steps).filter(({ sleptThroughSignal }) => sleptThroughSignal);
  return [...parallelActions, ...laterHits, ...sleeps].some(
    ({ beganUs, endedUs }) => beganUs <= fall.time && fall.time <= endedUs + DIRECT_EFFECT_US,
  );
}

/** Whether, without the later steps, any fault expires or fires before the fall. That does not excuse a crash. */
function* followsFaultChange(watched: Watched, outcome: Outcome): Inquiry<boolean> {
  if (outcome.kind !== 'failed') return false;

  const { check, record, canReplay } = watched;
  const nextAction = record.actions[check.actionCount];
  const hasLaterStep = nextAction !== undefined && nextAction.beganUs <= outcome.fall.time;
  const { cluster } = check;
  const hasFault = cluster.isUnsettled || cluster.impairments.some(({ kind }) => kind === 'fault');
  if (!hasFault || (hasLaterStep && !canReplay)) return false;

  const withoutLaterSteps = hasLaterStep
    ? yield* watchInReplay(watched, SHORT_WATCH_US)
    : { record, fall: outcome.fall };
  const { fall } = withoutLaterSteps;
  if (!withoutLaterSteps.record || !fall) return false;

  const isCrash = crashesBefore(fall, withoutLaterSteps.record).some(
    ({ timeUs }) => fall.time <= timeUs + INSTANT_US,
  );
  const hasChanged = withoutLaterSteps.record.faultChangesUs.some(
    (timeUs) => timeUs > check.passedUs && timeUs <= fall.time,
  );
  return hasChanged && !isCrash;
}

/**
 * These levels stop watching a repaired check at a new disruption, or when a step ends at least a short watch after the
 * repair.
 */
function repairBefore(fall: Fall | undefined, watched: Watched): Outcome | undefined {
  const { record } = watched;
  // Without replays, the rule for repairs ignores what happens later.
  const repair = repairInRun({ ...watched, canReplay: false });
  if (!repair || !fall) return repair;

  const dueUs = repairDueUs(watched);
  const hasNewDisruption = record.actions.some(
    (action) =>
      isHit(action) && dueUs - SHORT_WATCH_US <= action.beganUs && action.beganUs <= fall.time,
  );
  const hasStepEnded = Object.values(record.steps).some(
    ({ endedUs }) => dueUs <= endedUs && endedUs < fall.time,
  );
  const hadWatchEnded = hasNewDisruption || hasStepEnded || fall.time > record.timelineEnd.timeUs;
  return hadWatchEnded ? repair : undefined;
}

/** These levels slow the workloads of a long watch even while they are filling a disk. */
function* lastsWithSlowWorkloads(watched: Watched, outcome: Outcome): Inquiry<Outcome | undefined> {
  const { check, record, watch, canReplay } = watched;
  const keptPace = record.hasWorkloads && check.cluster.hasFillingDisk === true;
  const failedShortWatch = outcome.kind === 'failed' && outcome.watch === 'short';
  if (!keptPace || !canReplay || failedShortWatch) return undefined;

  const slowReplay = yield* watchInReplay(watched, watch.forUs, { slowsWorkloads: 'always' });
  return slowReplay.isComplete && !slowReplay.fall
    ? { kind: 'lasted', isClean: isClean(slowReplay) }
    : undefined;
}

/** A fault, or a command during which a signal ended or paused a daemon. */
function isHit({ isFault, stopped }: Action): boolean {
  return isFault || stopped.length > 0;
}
