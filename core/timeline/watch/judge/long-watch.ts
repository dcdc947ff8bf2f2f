/**
 * The long watch: a check that has not reacted to the last disruption must stay true if the timeline stops right after
 * it.
 *
 * ../record.ts defines disruption and fall, and inquiry.ts the outcomes.
 */

import { INCIDENTAL_WAIT_US, INSTANT_US, SHORT_WATCH_US } from '../durations.ts';
import { NEVER } from '../record.ts';
import { actionsBefore, interferenceWith, sameFallWithinUs } from './causes.ts';
import { isExpected, isExpectedInRun } from './expected-change.ts';
import type { Inquiry, Outcome, Watched } from './inquiry.ts';
import { repairInReplay, repairInRun } from './repairs.ts';
import {
  isNormalEnd,
  outcomeWithoutFall,
  type Replayed,
  watchInReplay,
  watchUnderLoad,
} from './replays.ts';
import { fellAfterWorkloads, judgeShortWatch } from './short-watch.ts';
import { type Fall, firstFalse, firstFalseOrLost } from './signals.ts';
import { hasWaited } from './waits.ts';

/**
 * Uses the original run if that decides the matter, and otherwise a replay without the later steps. A fall in the
 * replay fails the check unless it has one of four excuses, tried in this order: a transient state ended normally, the
 * scenario expects the change, the check described a fault that has expired, or a later step repairs the impairment in
 * time. `fall` is the fall in the replay, and `ownFall` the one in the original run.
 */
export function* judgeLongWatch(watched: Watched): Inquiry<Outcome> {
  const inRun = yield* judgeByRun(watched);
  if (inRun) return inRun;
  if (!watched.canReplay) return yield* judgeWithoutReplay(watched);

  const replayed = yield* watchUnderLoad(watched);
  const { fall } = replayed;
  if (!fall) return outcomeWithoutFall(replayed);
  if (isNormalEnd(watched, fall)) return { kind: 'transient' };

  const failed = { kind: 'failed', watch: 'long', fall } as const;
  const ownFall = fallInRun(watched, fall);
  if (ownFall && (yield* isExpected(watched, ownFall))) return { kind: 'expected' };
  if (yield* endedWithItsFault(watched, replayed)) return { kind: 'changed' };
  return (yield* repairInReplay(watched, fall)) ?? failed;
}

/** Returns the outcome if the run itself shows it, which saves the long replay. */
function* judgeByRun(watched: Watched): Inquiry<Outcome | undefined> {
  const { check, record, profile } = watched;
  const ownFall = fallInRun(watched);
  if (ownFall && isExpectedInRun(watched, ownFall)) return { kind: 'expected' };

  const fall = profile.hasShortWatch ? firstFalseOrLost(check, SHORT_WATCH_US) : undefined;
  if (!fall || fall.isProgress) return repairInRun(watched);

  const mayHaveOtherCause =
    interferenceWith(check, record, fall) !== undefined || fellAfterWorkloads(check, record, fall);
  if (mayHaveOtherCause) return repairInRun(watched);

  return (yield* isExpected(watched, fall))
    ? { kind: 'expected' }
    : { kind: 'failed', watch: 'short', fall };
}

/** The short watch stands in for the long one, but only if the check stays true in it. */
function* judgeWithoutReplay(watched: Watched): Inquiry<Outcome> {
  const ownFall = fallInRun(watched);
  if (ownFall && (yield* isExpected(watched, ownFall))) return { kind: 'expected' };
  if (!watched.profile.hasShortWatch) return { kind: 'unverified' };
  const outcome = yield* judgeShortWatch({
    ...watched,
    watch: { ...watched.watch, forUs: SHORT_WATCH_US },
  });
  const hasSurvived = outcome.kind === 'lasted' && outcome.isClean && !isHealedAtOnce(watched);
  return outcome.kind === 'failed' || hasSurvived ? outcome : { kind: 'unverified' };
}

/** In "cut, check, heal", the check lasts only because the impairment was over before the cluster could notice it. */
function isHealedAtOnce({ check, record }: Watched): boolean {
  const { impairments } = check.cluster;
  return (
    record.actions.length > check.actionCount &&
    !hasWaited({ check, record }) &&
    impairments.length > 0 &&
    impairments.every(({ endedUs }) => endedUs - check.passedUs < INCIDENTAL_WAIT_US)
  );
}

/**
 * Returns the check's fall in the original run, unless a later step may have caused it. If a later step deletes a lock,
 * and the next one expects that, neither says anything about the expiry that was already due. So after a new
 * disruption, or during a command, a fall counts only if the replay without those steps has it too.
 */
function fallInRun({ check, record }: Watched, inReplay?: Fall): Fall | undefined {
  const fall = firstFalse(check, NEVER);
  if (!fall) return undefined;
  const suspect = actionsBefore(fall, check, record).find(
    ({ disruptedUs, endedUs }) => disruptedUs !== undefined || endedUs >= fall.time,
  );
  if (!suspect) return fall;
  return inReplay && inReplay.afterUs <= sameFallWithinUs(fall, suspect.beganUs) ? fall : undefined;
}

/**
 * Whether the check describes what a fault did, and fell because the fault's `for` expired. "The follower that is cut
 * off lacks the write" is false without the partition, and stays true if that never ends. "The paused leader still
 * leads" also stays true if the pause never ends, but it holds without the pause too: that check came too soon.
 */
function* endedWithItsFault(watched: Watched, { check, record, fall }: Replayed): Inquiry<boolean> {
  if (!check || !record || !fall) return false;

  const interference = interferenceWith(check, record, fall);
  if (!interference || interference.variation.freezesFaultsUs === undefined) return false;

  const { freezesFaultsUs } = interference.variation;
  const frozen = yield* watchInReplay(watched, sameFallWithinUs(fall, interference.firstUs), {
    freezesFaultsUs,
  });
  if (frozen.fall || !frozen.isComplete) return false;

  const omitted = check.cluster.impairments.flatMap(({ step, endedUs }) =>
    step !== undefined && endedUs <= fall.time ? step : [],
  );
  const withoutFaults = yield* watchInReplay(watched, INSTANT_US, { omitted });
  return withoutFaults.isComplete && (!withoutFaults.check || withoutFaults.fall !== undefined);
}
