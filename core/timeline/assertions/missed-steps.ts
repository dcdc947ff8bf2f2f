/**
 * Notes a saved finding that passes without one of its faults, or without a `wait` that times a fault. These steps are
 * optional, so that the scenario can pass once its bug is fixed.
 */

import type { Step } from '../../scenario/model.ts';
import type { StepContext } from '../steps/step-context.ts';

/** Notes only the first such step, since the later ones depend on it. */
export function noteMissedStep({ scenario, steps, missedFaults, notes }: StepContext): void {
  const { cluster, timeline } = scenario;
  if (!cluster.finding?.notesMissedSteps) return;
  const isMissed = (step: Step, at: number) => {
    if (step.verb === 'fault') return missedFaults.has(step);
    const timesFault = step.verb === 'wait' && timeline[at + 1]?.verb === 'fault';
    return timesFault && steps.some(({ path, skipped }) => path === `${at + 1}` && skipped);
  };
  const missed = timeline.find(isMissed);
  if (missed) notes.add('check/finding-diverged', {}, missed, [], { isMinor: true });
}
