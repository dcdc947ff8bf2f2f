/**
 * "Stop a DataNode, wait five minutes, it is still live, start it" is a true claim, although the check would become
 * false if the timeline stopped there. The wait states how long the impairment is, and a later step ends it in time.
 * Without the wait, the same steps show nothing, because the impairment is over before the cluster could notice it.
 *
 * Such a later step is called a repair. ../record.ts defines impairment, disruption, damage and fall.
 */

import { unique } from '../../../base/util/lists.ts';
import { SHORT_WATCH_US } from '../durations.ts';
import { type Impairment, NEVER, type RecordedCheck } from '../record.ts';
import { isActOfLaterStep } from './causes.ts';
import type { Inquiry, Outcome, Watched } from './inquiry.ts';
import { isClean, watchUnderLoad } from './replays.ts';
import { type Fall, firstFalse, pastSince, truthAt, wasUnknownBy } from './signals.ts';
import { hasWaited, hasWaitedForCause, type Recorded } from './waits.ts';

/**
 * The run shows a repair if all impairments have ended, and the check has then lasted for a short watch or until a new
 * disruption.
 */
export function repairInRun(watched: Watched): Outcome | undefined {
  const { check, record, watch, canReplay } = watched;
  const endedUs = impairmentsEndedUs(watched);
  if (endedUs === undefined || endedUs === NEVER) return undefined;

  const fall = firstFalse(check, watch.forUs);
  // Even after the repair, a fall may be a late effect of the impairment.
  if (fall && canReplay && !isActOfLaterStep(check, record, fall)) return undefined;

  const nextDisruption =
    fall &&
    record.actions.find(
      ({ beganUs, disruptedUs }) => disruptedUs !== undefined && beganUs >= endedUs,
    );
  // `- 1` stops just before the next disruption, which may make the check false at the very instant at which it begins.
  const untilUs = Math.min(endedUs + SHORT_WATCH_US, (nextDisruption?.beganUs ?? NEVER) - 1);
  // A daemon that exits right after its restart has not ended the impairment.
  const hasCrashed = record.crashes.some(
    ({ timeUs }) => timeUs > check.passedUs && timeUs <= untilUs,
  );
  if (hasCrashed || firstFalse(check, untilUs - check.passedUs) || truthAt(check, untilUs) !== true)
    return undefined;
  return { kind: 'repaired', isClean: !wasUnknownBy(check, untilUs) };
}

/**
 * Tries the steps that end an impairment before `fall`: if the timeline stops after one of them, the check must last.
 */
export function* repairInReplay(watched: Watched, fall: Fall): Inquiry<Outcome | undefined> {
  const { check, record } = watched;
  const deadlineUs = Math.min(fall.time, firstFalse(check, NEVER)?.time ?? NEVER);
  // Where a replay could stop: for each impairment that ended in time, the number of actions that had begun by then.
  const actionCounts = check.cluster.impairments
    .filter(({ endedUs }) => endedUs < deadlineUs)
    .map(({ endedUs }) => record.actions.filter(({ beganUs }) => beganUs <= endedUs).length)
    .filter((count) => count > check.actionCount);
  if (actionCounts.length === 0 || !(yield* hasWaitedForCause(watched, fall))) return undefined;

  for (const count of unique(actionCounts).sort((a, b) => b - a)) {
    const replayed = yield* watchUnderLoad(watched, { actionCount: count });
    if (replayed.isComplete && !replayed.fall)
      return { kind: 'repaired', isClean: isClean(replayed) };
  }
  return undefined;
}

/** The time until which the run must go on to show a repair. 0 if it can show none. */
export function repairDueUs(recorded: Recorded): number {
  const endedUs = impairmentsEndedUs(recorded);
  if (endedUs === undefined) return 0;
  // The last action may have started a daemon that has yet to appear.
  return (endedUs === NEVER ? recorded.record.actions.at(-1)!.endedUs : endedUs) + SHORT_WATCH_US;
}

/**
 * Returns when the last impairment that may affect the check ended, but no earlier than the next action; `NEVER` if one
 * has not ended. Undefined unless the timeline has waited in an impairment before the check, and has acted after it.
 */
function impairmentsEndedUs(recorded: Recorded): number | undefined {
  const { check, record } = recorded;
  const nextAction = record.actions[check.actionCount];
  const impairments = check.cluster.impairments.filter((impairment) =>
    mayStillShow(impairment, check),
  );
  if (!nextAction || impairments.every(({ kind }) => kind === 'damage') || !hasWaited(recorded))
    return undefined;
  return Math.max(nextAction.beganUs, ...impairments.map(({ endedUs }) => endedUs));
}

/**
 * Whether the impairment may still affect the check. Damage has shown its effect once the check has been false after
 * it.
 */
function mayStillShow({ damagedUs }: Impairment, check: RecordedCheck): boolean {
  return damagedUs === undefined || !pastSince(check, damagedUs).includes(false);
}
