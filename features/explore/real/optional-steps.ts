/** Decides which steps a real storm may skip once its history looks wrong. */

import { isUserAction, type Storm, strikesDuringCommand } from '../storm/storm.ts';
import type { ScenarioUnderTest } from '../subject.ts';

/** Returns their paths. */
export function optionalSteps(storm: Storm, { nemesis }: ScenarioUnderTest): string[] {
  const { actions } = storm;
  // An accepted anomaly must not hide what the remaining faults would show.
  if (nemesis.accept.length > 0) return [];
  // The ending of such a storm relies on its commands.
  if (strikesDuringCommand(storm) || actions.some(({ undo, audit }) => undo || audit)) return [];

  return actions.map((_, index) => `${index + 1}`).slice(actions.findLastIndex(isUserAction) + 1);
}
