/**
 * Finds out whether the timeline itself has caused a check's fall, the moment at which it stopped being true.
 *
 * ../record.ts defines action, disruption and damage. An `actionCount` is an index into `record.actions`: the actions
 * before it had begun at that point.
 */

import { INSTANT_US, REPLAY_JITTER_US, SHUTDOWN_US } from '../durations.ts';
import type { Action, RecordedCheck, WatchRecord } from '../record.ts';
import type { Variation } from './replays.ts';
import { crashesBefore, type Fall } from './signals.ts';
import { isAboutAny } from './subjects.ts';

/** The actions that began between the check's step and its fall. */
export function actionsBefore(
  fall: Fall,
  check: RecordedCheck,
  { actions }: WatchRecord,
): Action[] {
  return actions.slice(check.actionCount, fall.actionCount ?? 0);
}

/**
 * Whether the fall is a later step's own act: the check read the very fault that the step was injecting or healing, or
 * saw a daemon shut down that the step was stopping. This needs no replay. Otherwise, a rolling restart of n daemons
 * would need n of them, each from the start.
 */
export function isActOfLaterStep(check: RecordedCheck, record: WatchRecord, fall: Fall): boolean {
  if (showsCrash(check, record, fall)) return false;
  return actionsBefore(fall, check, record).some(({ beganUs, hosts, stopped }) => {
    const stoppedByStep = stopped.filter(
      ({ host, timeUs }) =>
        hosts.includes(host) &&
        timeUs - SHUTDOWN_US <= fall.time &&
        fall.time <= timeUs + INSTANT_US,
    );
    return fall.time === beganUs || isAboutAny(check.subjects, stoppedByStep);
  });
}

/** Whether a daemon that the check is about has crashed, or any daemon at the moment of the fall. */
export function showsCrash(check: RecordedCheck, record: WatchRecord, fall: Fall): boolean {
  const crashes = crashesBefore(fall, record);
  return (
    isAboutAny(check.subjects, crashes) ||
    crashes.some(({ timeUs }) => fall.time <= timeUs + INSTANT_US)
  );
}

export interface Interference {
  /** When the timeline first did something after the check. */
  readonly firstUs: number;
  /** The settings for a replay without this interference. */
  readonly variation: Variation;
}

/**
 * Returns what the timeline did between the check and its fall: later steps, a parallel step that was still running,
 * and faults that ended or fired. The last two were under way when the check passed, so a crash that they lead to is
 * part of what the check has missed. A server that aborts when its pause ends has not survived the pause.
 */
export function interferenceWith(
  check: RecordedCheck,
  record: WatchRecord,
  fall: Fall,
): Interference | undefined {
  const { passedUs, actionCount } = check;
  const hasCrashed = showsCrash(check, record, fall);
  const earlierActions = hasCrashed ? [] : record.actions.slice(0, actionCount);
  // A command that has made the check true, and has then ended, is no interference.
  const parallel = earlierActions
    .filter(({ beganUs, endedUs }) => endedUs > passedUs && beganUs <= fall.time)
    .filter(({ beganUs, endedUs }) => beganUs >= passedUs || fall.time <= endedUs + INSTANT_US);

  const faultChangesUs = hasCrashed
    ? []
    : record.faultChangesUs.filter((timeUs) => timeUs > passedUs && timeUs <= fall.time);
  const actions = [...parallel, ...actionsBefore(fall, check, record)];
  const timesUs = [...actions.map(({ beganUs }) => beganUs), ...faultChangesUs];
  if (timesUs.length === 0) return undefined;

  const variation = {
    ...(parallel.length > 0 && { omitted: parallel.map(({ step }) => step) }),
    ...(faultChangesUs.length > 0 && { freezesFaultsUs: passedUs }),
  };
  return { firstUs: Math.min(...timesUs), variation };
}

/**
 * Returns how soon after the check a fall in a replay must come to count as the same fall. The replay equals the run
 * until `departedUs`, so it cannot have drifted by more than the time since then.
 */
export function sameFallWithinUs(fall: Fall, departedUs: number): number {
  return fall.afterUs + Math.min(REPLAY_JITTER_US, fall.time - departedUs);
}
