/**
 * Finds out whether the timeline let time pass before a check. "Cut off a follower, check that it follows, heal" shows
 * nothing, but with three seconds between the cut and the check, it claims that the follower survives three seconds.
 *
 * ../record.ts defines action, disruption, damage and fall.
 */

import { unique } from '../../../base/util/lists.ts';
import { INCIDENTAL_WAIT_US, INSTANT_US, REPLAY_JITTER_US } from '../durations.ts';
import type { Action, RecordedCheck, WatchRecord } from '../record.ts';
import type { Inquiry, Watched } from './inquiry.ts';
import { watchInReplay } from './replays.ts';
import { type Fall, isDisruptionBefore, pastSince, turnedTrueUs } from './signals.ts';

export type Recorded = Pick<Watched, 'check' | 'record'>;

/**
 * Whether the timeline let time pass between the disruption that leads to this fall and the check. A fault after the
 * last wait does not matter if the check falls just the same without it.
 *
 * In "kill A, wait, kill B, check", killing B is a `fresh` disruption. A replay omits it; if the check still falls, the
 * cause was the earlier kill, for which the timeline did wait.
 */
export function* hasWaitedForCause(watched: Watched, fall: Fall): Inquiry<boolean> {
  const { check, record, canReplay } = watched;
  const lastWaitUs = endOfElapsedTimeUs(watched);
  const damaging = damagingAction(check, record);
  const isDamageFresh = damaging && check.cluster.lastDamageUs >= lastWaitUs;
  const fresh = unique([
    ...disruptionsSinceLastWait(watched),
    ...(isDamageFresh ? [damaging] : []),
  ]);
  if (fresh.length === 0) return hasWaited(watched);
  if (!canReplay || record.actions[0]!.beganUs >= lastWaitUs) return false;

  const forUs = fall.afterUs + REPLAY_JITTER_US;
  const replayed = yield* watchInReplay(watched, forUs, { omitted: fresh.map(({ step }) => step) });
  return replayed.fall !== undefined;
}

/** Whether the timeline let time pass between the last disruption and the check. */
export function hasWaited(recorded: Recorded): boolean {
  return endOfElapsedTimeUs(recorded) >= 0 && disruptionsSinceLastWait(recorded).length === 0;
}

/**
 * Returns how long after the last disruption the check came, if that was so brief that the author may not have meant a
 * wait.
 */
export function incidentalWaitUs({ check, record }: Recorded): number | undefined {
  const lastDisruption = disruptionsBefore(check, record).at(-1);
  if (!lastDisruption || endOfStatedWaitUs(check) > lastDisruption.disruptedUs!) return undefined;

  const waitedUs = check.passedUs - lastDisruption.disruptedUs!;
  return waitedUs < INCIDENTAL_WAIT_US ? waitedUs : undefined;
}

function disruptionsSinceLastWait(recorded: Recorded): Action[] {
  const lastWaitUs = endOfElapsedTimeUs(recorded);
  return disruptionsBefore(recorded.check, recorded.record).filter(
    ({ disruptedUs }) => disruptedUs! >= lastWaitUs,
  );
}

/** If the check was unknown just before it turned true (`at(-2)`), as during an election, that counts as a wait too. */
function endOfStatedWaitUs(check: RecordedCheck): number {
  const wasUnknown = pastSince(check, 0).at(-2) === 'unknown';
  return Math.max(
    check.cluster.lastWaitUs,
    wasUnknown ? turnedTrueUs(check)! : Number.NEGATIVE_INFINITY,
  );
}

/**
 * Returns the end of the last stretch of time that follows a disruption or damage, and in which nothing was causing
 * either. That is minus infinity if the timeline never waited.
 *
 * The time that it takes to cause the disruption is no wait. `hdfs --daemon stop datanode` returns a second after the
 * exit, and a check right after it is as premature as one right after a kill. Whatever runs next is a wait, be it
 * another step or the next command on the same line.
 */
function endOfElapsedTimeUs({ check, record }: Recorded): number {
  const damaging = damagingAction(check, record);
  const acts = [
    ...disruptionsBefore(check, record).map((action) => periodOfAct(action, action.disruptedUs!)),
    ...(damaging ? [periodOfAct(damaging, check.cluster.lastDamageUs)] : []),
  ].sort((a, b) => b.endedUs - a.endedUs);
  if (acts.length === 0) return check.passedUs;

  let untilUs = observedAtUs(check, record);
  for (const { beganUs, endedUs } of acts) {
    if (untilUs - endedUs > INSTANT_US) return untilUs;
    untilUs = Math.min(untilUs, beganUs);
  }
  return Number.NEGATIVE_INFINITY;
}

/** The time that a query takes to answer is no wait, but a `sleep` on its line is. */
function observedAtUs(
  { owner, actionCount, passedUs }: RecordedCheck,
  { actions }: WatchRecord,
): number {
  if (owner !== 'query') return passedUs;

  const { beganUs, programs } = actions[actionCount - 1]!;
  return programs.findLast(({ isSleep }) => isSleep)?.endedUs ?? beganUs;
}

/** From the start of the action to the end of the program that was running at `timeUs`, unless that only slept. */
function periodOfAct(
  { beganUs, endedUs, programs }: Action,
  timeUs: number,
): Pick<Action, 'beganUs' | 'endedUs'> {
  const program = programs.find((run) => run.endedUs >= timeUs);
  if (!program) return { beganUs, endedUs };

  const isCause = program.beganUs <= timeUs + INSTANT_US && !program.isSleep;
  return { beganUs, endedUs: isCause ? program.endedUs : timeUs };
}

function disruptionsBefore(check: RecordedCheck, { actions }: WatchRecord): Action[] {
  return actions.slice(0, check.actionCount).filter((action) => isDisruptionBefore(check, action));
}

function damagingAction(check: RecordedCheck, { actions }: WatchRecord): Action | undefined {
  const { lastDamageUs } = check.cluster;
  return actions.slice(0, check.actionCount).findLast(({ beganUs }) => beganUs <= lastDamageUs);
}
