/** Observes whether the faults of a saved finding, and the waits that time them, have had their effect. */

import type { RunObserver } from '../observer.ts';
import type { StepContext } from '../steps/step-context.ts';

export function findingObserver({
  scenario,
  steps,
  missedFaults,
  observe,
}: StepContext): RunObserver {
  const { cluster, timeline } = scenario;
  if (!cluster.finding?.notesMissedSteps) return {};

  return {
    beforeFinalChecks() {
      for (const [index, step] of timeline.entries()) {
        const timesFault = step.verb === 'wait' && timeline[index + 1]?.verb === 'fault';
        if (step.verb !== 'fault' && !timesFault) continue;

        const isMissed = timesFault
          ? steps.some(({ path, skipped }) => path === `${index + 1}` && skipped)
          : missedFaults.has(step);
        observe({ kind: 'finding-step', hadEffect: !isMissed }, step);
      }
    },
  };
}
