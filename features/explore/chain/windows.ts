/**
 * Finds a storm's windows: the periods in which it only waits. A chain repeats the steps before a window, then
 * diverges.
 */

import type { Point, PointsRequest } from '../../../core/trace/point.ts';
import { stormToScenario } from '../storm/scenario.ts';
import {
  HEAL_EVERYTHING_ACTION,
  hasUsersSteps,
  isUserAction,
  type Storm,
  type StormAction,
} from '../storm/storm.ts';
import type { ScenarioUnderTest } from '../subject.ts';

/** Asks for the points of the user's own roles, or of all roles if there are none. */
export function pointsRequestOf(storm: Storm, subject: ScenarioUnderTest): PointsRequest {
  const roles = (subject.own ?? subject.targets).roles.map(({ role }) => role);
  // No chain builds on a swarm storm, which has too many faults, or on a long outage, which is too slow. Without roles,
  // the run captures no stack traces, which a fault with `in` among the user's steps would need.
  if (storm.kind === 'swarm' || storm.outageMs !== undefined) {
    const needsOrigins = hasUsersSteps(storm) || storm.actions.some(({ step }) => step.in);
    return { roles: needsOrigins ? roles : [], windows: [] };
  }

  const { actions } = storm;
  const { timeline } = stormToScenario(storm, subject);
  const firstGenerated = actions.findLastIndex(isUserAction) + 1;
  const isIdle = (at: number) =>
    at >= firstGenerated &&
    !actions[at]?.link &&
    Boolean(timeline[at]?.wait ?? timeline[at]?.expect);
  const isHealed = timeline[actions.length]?.heal === HEAL_EVERYTHING_ACTION.step.heal;

  // Stop at a triggered fault that no step waits for, since a later chain could mistake its firing for that of its own
  // fault.
  const triggeredFaultIndex = actions.findIndex(
    ({ step, link }) => !link && (step.before ?? step.after),
  );
  // The timeline begins with the actions, so if a final healing follows them, `actions.length + 1` is the step after it.
  const lastStormIndex = isHealed ? actions.length + 1 : actions.length - 1;
  const lastWindowStart = triggeredFaultIndex >= 0 ? triggeredFaultIndex : lastStormIndex;

  const windows = [...timeline.keys()]
    .filter((at) => at <= lastWindowStart && isIdle(at) && !isIdle(at - 1))
    .map((at) => {
      const end = timeline.findIndex((_, later) => later > at && !isIdle(later));
      // Step paths count from 1. `until` is the first step after the window.
      return { step: `${at + 1}`, until: `${end < 0 ? timeline.length + 1 : end + 1}` };
    });
  return { roles, windows };
}

/** Returns the steps of the storm before the window of this point. */
export function actionsBefore({ actions }: Storm, { step }: Point): readonly StormAction[] {
  return [...actions, HEAL_EVERYTHING_ACTION].slice(0, Number(step) - 1);
}
