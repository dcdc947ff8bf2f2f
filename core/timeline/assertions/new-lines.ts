/** A log keeps its lines, so one from before a fault would satisfy a check whatever the cluster did afterwards. */

import type { Matcher } from '../../plugin/matchers/matcher.ts';
import type { Check, Leaf } from '../../scenario/step-parts.ts';
import type { RunContext } from '../run-context.ts';
import type { StepView } from '../view/step-view.ts';

/**
 * Returns when the timeline's last fault began. A command that stops or pauses a daemon counts as a fault, and faults
 * in a row count as one.
 */
export function lastFaultUs({ faultState, timeline, startedAt }: RunContext): number | undefined {
  const ofFaults = faultState.injected.values().map(({ injectedUs }) => injectedUs);
  const ofCommands = faultState.disruptiveCommands.map(({ beganUs }) => beganUs);
  const times = [...ofFaults, ...ofCommands]
    .filter((timeUs) => timeUs >= startedAt)
    .sort((a, b) => a - b);
  return times.findLast((timeUs, at) => at === 0 || timeUs > times[at - 1]! + timeline.roundTripUs);
}

/** The `log` checks that demand a line. One that forbids a line reads the whole log, or it would prove less. */
export function leavesNeedingNewLines(
  checks: readonly Check[],
  world: StepView,
  isNegated = false,
): Leaf[] {
  if (world.newFromUs === undefined) return [];

  return checks.flatMap((check) => {
    if (check.kind !== 'check')
      return leavesNeedingNewLines(check.checks, world, isNegated !== (check.kind === 'not'));
    if (isNegated || check.expectation !== 'log') return [];

    const { is, contains } = check.options as { is?: Matcher; contains?: readonly string[] };
    return contains || (is && !world.test(is, '')) ? check : [];
  });
}
