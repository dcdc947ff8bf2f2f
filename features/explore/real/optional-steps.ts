/** Decides which steps a real storm may skip once its history looks wrong. */

import { isUserAction, type Storm } from '../storm/storm.ts';
import type { ScenarioUnderTest } from '../subject.ts';

/** Returns their paths. */
export function optionalSteps(
  { actions, trigger }: Storm,
  { nemesis }: ScenarioUnderTest,
): string[] {
  // An accepted anomaly must not hide what the remaining faults would show.
  if (nemesis.accept.length > 0) return [];
  // The ending of such a storm relies on its commands.
  if (trigger || actions.some(({ undo, audit }) => undo || audit)) return [];

  return actions.map((_, index) => `${index + 1}`).slice(actions.findLastIndex(isUserAction) + 1);
}
