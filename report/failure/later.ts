/** Finds the timeouts that a failed step was waiting for, from a replay that gave the step more time. */

import type { Failure } from '../../core/result/failure.ts';
import type { CauseLink } from '../../core/result/failure-facts.ts';
import type { ScenarioResult } from '../../core/result/result.ts';

/**
 * If the step passed in the longer run, returns the timeouts that expired before it did. Otherwise returns the timeouts
 * in the new causal chain that expired after the original failure.
 */
export function runningTimeouts(
  failure: Failure,
  longer: Pick<ScenarioResult, 'steps' | 'failure'>,
): readonly CauseLink[] {
  const step = longer.steps.find(({ path }) => path === failure.step);
  if (step?.passed) return step.timeOuts ?? [];
  if (!longer.failure) return [];

  const { causes, timeouts = [] } = longer.failure;
  const isTimeout = ({ key }: CauseLink) => timeouts.some((name) => key?.includes(name));
  return causes.filter((link) => isTimeout(link) && link.timeMs > failure.atMs).reverse();
}
