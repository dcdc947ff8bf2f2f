/** First scenarios on the plain names of the built-in clusters: the simulation does what the real software did. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { findSavedOutcome } from '../../../features/compare/saved.ts';
import { holdToSaved } from '../../real/saved.ts';
import { play } from '../../support/ways.ts';

const { scenarios } = await loadScenarios(['test/real/defaults']);

test('each scenario has a current saved outcome', () => {
  expect(scenarios.map((scenario) => typeof findSavedOutcome(scenario))).toEqual(
    Array(12).fill('object'),
  );
});

test.each(scenarios.map((scenario) => [scenario.name, scenario] as const))(
  '%s',
  async (_, scenario) => {
    await holdToSaved(scenario, (await play(scenario, scenario.seed)).result);
  },
);
