/** Numbers the checks that can be watched after they have passed, so that a run can name them to its replay. */

import { allSteps, type ScenarioModel, type Step } from '../../../scenario/model.ts';
import type { MonitoredChecks } from '../../../scenario/monitors.ts';
import { type Check, leaves } from '../../../scenario/step-parts.ts';
import type { Fall } from '../../../scenario/watches.ts';
import type { StepView } from '../../view/step-view.ts';
import { isAction } from '../step-order.ts';

/** How long a check must stay true at strict level 4. */
export const SHORT_WATCH_US = 30 * 1_000_000;
/** Longer than the slowest usual reaction to a fault: a master that gives up a silent worker. */
export const LONG_WATCH_US = 16 * 60 * 1_000_000;

export interface WatchableCheck {
  /** Its position in the list of all. */
  readonly id: number;
  /** What must stay true. For `never`, this is the negation of what the user wrote. */
  readonly check: Check;
  /** A group for its `always` and `never`, and undefined for those of the scenario. */
  readonly step: Step<'expect' | 'steps'> | undefined;
}

/** What a step or a monitor hands over to the watch. */
export interface PassedChecks {
  /** Returns a new view in which the check has the hosts and the time window with which it passed. */
  viewOf(check: Check): StepView;
  /** Whether the check has passed on a state that ends by itself. */
  isTransient?(check: Check): boolean;
  /** Set if the checks held in time, as `since` allows, but no longer do. */
  readonly lapse?:
    | { readonly heldUs: number; readonly check: Check; readonly fall: Fall }
    | undefined;
}

export function watchableChecks(scenario: ScenarioModel): WatchableCheck[] {
  const ofSteps = allSteps([...scenario.timeline, ...finalSteps(scenario)]).flatMap(checksOfStep);
  const monitored = mustHold(scenario).map((check) => ({ check, step: undefined }));
  return [...ofSteps, ...monitored].map((watchable, id) => ({ ...watchable, id }));
}

export function finalSteps({ eventually }: ScenarioModel): Step[] {
  return eventually.flatMap(({ steps }) => steps);
}

/** A step with `for` says itself how long its checks must hold, so it is not watched. */
export function hasOwnDuration({ step }: WatchableCheck): boolean {
  return step?.verb === 'expect' && step.throughout !== undefined;
}

/** Whether a `without` of its step, or of the cluster, names one of these notes. */
export function isExcused(
  { check, step }: WatchableCheck,
  codes: readonly string[],
  { silencedNotes = [] }: ScenarioModel,
): boolean {
  const checks = step?.verb === 'expect' ? step.checks : [check];
  const excuses = [...leaves(checks).flatMap(({ excused = [] }) => excused), ...silencedNotes];
  return codes.some((code) => excuses.includes(code));
}

function checksOfStep(step: Step): Omit<WatchableCheck, 'id'>[] {
  if (step.verb === 'expect' && !step.screen) return step.checks.map((check) => ({ check, step }));
  if (step.verb !== 'steps' || !endsAtOnce(step)) return [];
  return mustHold(step).map((check) => ({ check, step }));
}

/** A group that takes its time after its last action has said how long its monitors must hold. */
function endsAtOnce(group: Step<'steps'>): boolean {
  const takesTime = (step: Step) =>
    step.verb === 'wait' ||
    (step.verb === 'expect' && (step.within ?? step.throughout) !== undefined);
  const last = allSteps(group.steps).findLast((step) => isAction(step) || takesTime(step));
  return last !== undefined && isAction(last);
}

function mustHold({ always = [], never = [] }: MonitoredChecks): Check[] {
  return [...always, ...never.map(negation)];
}

function negation(check: Check): Check {
  return { kind: 'not', checks: [check], title: `never: ${check.title}`, at: check.at };
}
