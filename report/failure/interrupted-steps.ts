/** Finds the steps that were running when a failure outside any step, such as an invariant violation, ended the run. */

import type { Failure } from '../../core/result/failure.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import type { StepResult } from '../../core/result/step.ts';

/** The steps that have ended, and then those that the failure interrupted, which count as failed. */
export function withInterruptedSteps({
  steps,
  failure,
}: Pick<ScenarioResult, 'steps'> & Partial<Pick<ScenarioResult, 'failure'>>): StepResult[] {
  // A step can still end at the very time of the failure.
  const hasEnded = ({ path, startMs }: StepResult) =>
    steps.some((step) => step.path === path && step.startMs === startMs);
  return [...steps, ...(failure?.during ?? []).filter((step) => !hasEnded(step))];
}

/** Returns the source location to highlight. An invariant has none in the scenario, so the running step is used. */
export function markedPlace({
  kind,
  at,
  remark,
  during,
}: Pick<Failure, 'kind' | 'at' | 'remark' | 'during'>): Pick<Failure, 'at' | 'remark'> {
  const step = during?.findLast(({ setup }) => !setup);
  return kind === 'invariant' && step
    ? { at: step.at, remark: 'an invariant was violated during this step' }
    : { at, remark };
}
