/** Each shipped scenario passes, and matches its saved outcome of the real software. */

import { expect, test } from 'vitest';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { findSavedOutcome } from '../../features/real/compare/saved.ts';
import { playScenarios } from './play-scenarios.ts';
import { problems, scenarios } from './scenarios.ts';

test('the shipped scenarios are valid, and there are many', () => {
  expect(problems).toEqual([]);
  expect(scenarios.length).toBeGreaterThan(40);
});

test('the shipped scenarios have unique names', () => {
  const names = scenarios.map(({ name }) => name);
  expect(names.filter((name, at) => names.indexOf(name) !== at)).toEqual([]);
});

function isPlayedElsewhere(scenario: ScenarioModel): boolean {
  if (scenario.file.endsWith('/lab.yaml')) return true;
  // troubles.long.test.ts plays all exercises, but does not compare them with the real software.
  return scenario.exercise !== undefined && findSavedOutcome(scenario) === 'none';
}

playScenarios(scenarios, 1, (scenario) => (isPlayedElsewhere(scenario) ? undefined : []));
