/** Skips the remaining faults of a storm once a history looks wrong. Healing and all final checks still follow. */

import type { ScenarioResult } from '../../../core/result/result.ts';
import type { RunObserver } from '../../../core/timeline/observer.ts';
import type { WorkloadHistories } from '../../../core/timeline/workloads/histories.ts';

const SKIP_REASON = 'the history already looks wrong';

/** @param optionalSteps the paths of the steps that may be skipped */
export function earlyEndObserver(
  histories: WorkloadHistories,
  optionalSteps: readonly string[],
): RunObserver {
  if (optionalSteps.length === 0) return {};

  histories.checksWhileGrowing = true;
  return {
    skipReason: ({ path }) =>
      histories.isSuspect && optionalSteps.includes(path) ? SKIP_REASON : undefined,
  };
}

/** Returns how many steps of the timeline ran before the early end, if there was one. */
export function stepsBeforeEarlyEnd({ steps }: ScenarioResult): number | undefined {
  const firstSkipped = steps.find(({ skipped }) => skipped === SKIP_REASON);
  return firstSkipped && Number(firstSkipped.path) - 1;
}
