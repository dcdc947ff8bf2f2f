/** The parts of a scenario that a legacy fingerprint ignores, and that may therefore be newer than the real run. */

import type { ScenarioModel, Step } from '../../../core/scenario/model.ts';
import { monitoredChecks } from '../../../core/scenario/monitors.ts';
import { checksOf } from '../../../core/timeline/assertions/check-needs.ts';
import { writtenText } from '../../apache/support/left-out.ts';
import type { ComparedOutcome } from '../outcome.ts';
import { listUnconfirmed, type UnconfirmedCheck, unskippedSteps } from '../unconfirmed.ts';

export function checksOutsideLegacyFingerprint(scenario: ScenarioModel): UnconfirmedCheck[] {
  const { eventually, whenever = [], sometimes } = scenario;
  const finalSteps = eventually.flatMap((goal) => goal.steps);
  const steps = unskippedSteps(scenario);
  const ignored = [
    ...steps.flatMap((step) => (step.verb === 'steps' ? monitoredChecks(step) : [])),
    ...whenever.flatMap(({ answer }) => answer),
    ...sometimes,
  ];
  // These were hashed by their titles, which end after one line or 100 columns.
  const hashedByTitle = [...steps.flatMap(checksOf), ...monitoredChecks(scenario), ...finalSteps];
  const truncated = hashedByTitle.filter((part) => writtenText(part).includes('…'));
  return listUnconfirmed([...ignored, ...truncated]);
}

/** Whether the real run began a step before its `at`, which must then have been added or raised since. */
export function hasEarlyStep(
  { timeline }: ScenarioModel,
  { steps: realSteps }: ComparedOutcome,
): boolean {
  const isAnyEarly = (steps: readonly Step[], prefix: string): boolean =>
    steps.some((step, index) => {
      const path = `${prefix}${index + 1}`;
      const realStep = realSteps.find((other) => other.path === path && other.title === step.title);
      if (realStep && step.notBefore && realStep.startMs < Math.floor(step.notBefore / 1_000))
        return true;
      return 'steps' in step && isAnyEarly(step.steps, `${path}.`);
    });
  return isAnyEarly(timeline, '');
}
