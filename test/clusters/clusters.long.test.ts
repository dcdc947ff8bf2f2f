/** Each shipped scenario passes, and matches its saved outcome of the real software. */

import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { uniqueBy } from '../../core/base/util/lists.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { findSavedOutcome } from '../../features/compare/saved.ts';
import { builtInRegistry } from '../support/built-in.ts';
import { tryPredictions } from '../support/outage-warnings.ts';
import { playScenarios, SHORT_LABS } from './play-scenarios.ts';
import { problems, scenarios } from './scenarios.ts';

test('the shipped scenarios are valid, and there are many', () => {
  expect(problems).toEqual([]);
  expect(scenarios.length).toBeGreaterThan(40);
});

test('the shipped scenarios have unique names', () => {
  const names = scenarios.map(({ name }) => name);
  expect(names.filter((name, at) => names.indexOf(name) !== at)).toEqual([]);
});

test('no shipped scenario has a false warning of an outage', async () => {
  const { advice } = await builtInRegistry();
  const warned = scenarios.filter(({ clusterWarnings = [] }) =>
    clusterWarnings.some(({ code }) => advice.get(code)?.definition.stopsService),
  );
  for (const { file } of uniqueBy(warned, ({ file }) => file)) {
    const { cluster } = parse(readFileSync(file, 'utf8'));
    const { refuted } = await tryPredictions(cluster, { cwd: dirname(file) });
    expect(refuted, file).toEqual([]);
  }
});

function isPlayedElsewhere(scenario: ScenarioModel): boolean {
  if (SHORT_LABS.includes(scenario.file)) return true;
  // troubles.long.test.ts plays all exercises, but does not compare them with the real software.
  return scenario.exercise !== undefined && findSavedOutcome(scenario) === 'none';
}

playScenarios(scenarios, 1, (scenario) => (isPlayedElsewhere(scenario) ? undefined : []));
