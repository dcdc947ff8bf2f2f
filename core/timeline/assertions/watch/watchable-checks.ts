/** Numbers the checks that can come too soon, so that a run can name them to its replay. */

import { allSteps, type ScenarioModel, type Step } from '../../../scenario/model.ts';
import type { Check } from '../../../scenario/step-parts.ts';

/** Longer than the slowest usual reaction to a fault: a master that gives up a silent worker. */
export const WATCH_US = 16 * 60 * 1_000_000;

export interface WatchableCheck {
  /** Its position in the list of all. */
  readonly id: number;
  /** What must stay true. For `never`, this is the negation of what the user wrote. */
  readonly check: Check;
  /** Undefined for the scenario's `always` and `never`. */
  readonly step: Step<'expect'> | undefined;
}

/** A step with `for` says itself how long its checks must hold, so it is left out. */
export function watchableChecks(scenario: ScenarioModel): WatchableCheck[] {
  const ofSteps = allSteps([...scenario.timeline, ...finalSteps(scenario)]).flatMap((step) =>
    step.verb === 'expect' && !step.screen && step.throughout === undefined
      ? step.checks.map((check) => ({ check, step }))
      : [],
  );
  const { always = [], never = [] } = scenario;
  const monitored = [...always, ...never.map(negation)].map((check) => ({
    check,
    step: undefined,
  }));
  return [...ofSteps, ...monitored].map((watchable, id) => ({ ...watchable, id }));
}

export function finalSteps({ eventually }: ScenarioModel): Step[] {
  return eventually.flatMap(({ steps }) => steps);
}

function negation(check: Check): Check {
  return { kind: 'not', checks: [check], title: `never: ${check.title}`, at: check.at };
}
