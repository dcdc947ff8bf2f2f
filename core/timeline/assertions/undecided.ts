/** Finds a check that has no verdict yet, for a run that is stopped from outside. */

import { allSteps, type Step } from '../../scenario/model.ts';
import { monitoredChecks } from '../../scenario/monitors.ts';
import type { StepContext } from '../steps/step-context.ts';
import type { Monitor } from './monitor.ts';
import type { Noted } from './notes.ts';

export interface UndecidedCheck extends Noted {
  /** The path of the step, if it is running. */
  readonly path?: string;
}

/**
 * Returns the check that is most likely being waited for.
 *
 * The order of preference is: a running check, a `whenever` that awaits its `then`, a check that has not begun, a fault
 * that awaits its trigger, a `sometimes` that has not held, a monitored check, a workload, and `fails`. Setup steps do
 * not count. Undefined means that stopping the run leaves nothing undecided.
 */
export function findUndecidedCheck(
  context: StepContext,
  isTimelineOver: boolean,
): UndecidedCheck | undefined {
  const windows = context.monitors.flatMap((monitor) => monitor.unansweredRules);
  if (isTimelineOver) return windows[0];

  const { scenario, stepTracker } = context;
  const own = allSteps([
    ...scenario.timeline,
    ...scenario.eventually.flatMap(({ steps }) => steps),
  ]);
  const running = [...stepTracker.running].filter(([, step]) => own.includes(step));
  const waiting = stepsToCome(own, context);

  return [
    ...running.flatMap(([path, step]) => (isCheck(step) ? { ...step, path } : [])),
    ...windows,
    ...waiting.filter(isCheck),
    ...[...context.armed.values()].flatMap(({ step }) => (own.includes(step) ? step : [])),
    ...unseenChecks(context),
    ...undecidedMonitoredChecks(
      context,
      running.map(([, step]) => step),
      waiting,
    ),
    ...scenario.workloads.map(({ name, at }) => ({ title: `workload: ${name}`, at })),
    ...(scenario.fails ? [{ title: `fails: ${scenario.fails.by}`, at: scenario.fails.at }] : []),
  ][0];
}

/** Omits the steps of a skipped group, and those that a finished group has passed over, as with `choose`. */
function stepsToCome(steps: readonly Step[], { stepTracker }: StepContext): Step[] {
  const { begun, running } = stepTracker;
  const finished = [...begun].filter(([path]) => !running.has(path)).map(([, step]) => step);
  const skipped = steps.filter(({ skip }) => skip !== undefined);
  const omitted = new Set([...begun.values(), ...allSteps([...finished, ...skipped])]);
  return steps.filter((step) => !omitted.has(step));
}

/** A monitored check claims to survive every step, so it counts as held only if nothing but waiting is left. */
function undecidedMonitoredChecks(
  context: StepContext,
  running: readonly Step[],
  waiting: readonly Step[],
): Noted[] {
  const unfinished = [...running, ...waiting];
  if (areMonitorsStarting(context) || !unfinished.every(isPassive))
    return [...monitoredChecks(context.scenario), ...checksOfGroups(unfinished)];
  const unobserved = openMonitors(context).flatMap((monitor) => monitor.unobservedChecks);
  return [...unobserved, ...checksOfGroups(waiting)];
}

/** Whether a monitored check of the timeline or of a running group has yet to be evaluated for the first time. */
export function areMonitorsStarting(context: StepContext): boolean {
  const monitors = openMonitors(context);
  const hasTimelineBegun = monitors.some(({ group }) => group === undefined);
  if (!hasTimelineBegun) return monitoredChecks(context.scenario).length > 0;
  return monitors.some(({ isStarting }) => isStarting);
}

function openMonitors({ monitors, stepTracker }: StepContext): Monitor[] {
  return monitors.filter(({ group }) => group === undefined || stepTracker.running.has(group));
}

function checksOfGroups(steps: readonly Step[]): Noted[] {
  return steps.filter((step) => step.verb === 'steps').flatMap(monitoredChecks);
}

/** A group does nothing itself, and its steps are listed separately. */
function isPassive(step: Step): boolean {
  return step.verb === 'wait' || 'steps' in step;
}

/** The checks of `sometimes` that have not held yet. */
export function unseenChecks({ monitors }: StepContext): Noted[] {
  return monitors
    .flatMap(({ sightings }) => sightings)
    .filter(({ seenMs }) => seenMs === undefined)
    .map(({ check, at }) => ({ title: `sometimes: ${check}`, at }));
}

/** A command is a check too, of its exit status. */
function isCheck(step: Step): boolean {
  if (step.verb === 'wait') return 'event' in step.until && !step.orSkip;
  return ['expect', 'run', 'type', 'transcript'].includes(step.verb);
}
