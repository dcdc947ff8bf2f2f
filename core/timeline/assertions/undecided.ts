/** Finds a check that has no verdict yet, for a run that is stopped from outside. */

import type { Subject } from '../../rules/judge.ts';
import { allSteps, type ScenarioModel, type Step } from '../../scenario/model.ts';
import { monitoredChecks } from '../../scenario/monitors.ts';
import type { StepContext } from '../steps/step-context.ts';
import type { Monitor } from './monitor.ts';

export interface UndecidedCheck extends Subject {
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
  const unansweredRules = context.monitors.flatMap((monitor) => monitor.unansweredRules);
  if (isTimelineOver) return unansweredRules[0];

  const { scenario, stepTracker, armed } = context;
  const finalSteps = scenario.eventually.flatMap((goal) => goal.steps);
  const steps = allSteps([...scenario.timeline, ...finalSteps]);

  const running: Step[] = [];
  for (const [path, step] of stepTracker.running) {
    if (!steps.includes(step)) continue;
    if (isCheck(step)) return { ...step, path };
    running.push(step);
  }

  const waiting = stepsToCome(steps, context);
  const armedFault = [...armed.values()].find(({ step }) => steps.includes(step));
  return (
    unansweredRules[0] ??
    waiting.find(isCheck) ??
    armedFault?.step ??
    unseenChecks(context)[0] ??
    undecidedMonitoredChecks(context, running, waiting)[0] ??
    claimAboutWholeRun(scenario)
  );
}

/** A workload and `fails` are decided only when the run ends. */
function claimAboutWholeRun({ workloads, fails }: ScenarioModel): Subject | undefined {
  const [workload] = workloads;
  if (workload) return { title: `workload: ${workload.name}`, at: workload.at };
  return fails && { title: `fails: ${fails.by}`, at: fails.at };
}

/** Omits the steps of a skipped group, and those that a finished group has passed over, as with `choose`. */
export function stepsToCome(steps: readonly Step[], { stepTracker }: StepContext): Step[] {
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
): Subject[] {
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

function checksOfGroups(steps: readonly Step[]): Subject[] {
  return steps.filter((step) => step.verb === 'steps').flatMap(monitoredChecks);
}

/** A group does nothing itself, and its steps are listed separately. */
function isPassive(step: Step): boolean {
  return step.verb === 'wait' || 'steps' in step;
}

/** The checks of `sometimes` that have not held yet. */
export function unseenChecks({ monitors }: StepContext): Subject[] {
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
