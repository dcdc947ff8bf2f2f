/** Planned maintenance under load: the simulation does what the real software did. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { findSavedOutcome } from '../../../features/compare/saved.ts';
import { holdToSaved } from '../../real/saved.ts';
import { play } from '../../support/ways.ts';

/** These depend on the time that a stop takes, and on `redundant`. `compare --saved` replays all sixteen. */
const REPLAYED = ['yarn-02', 'hbase-04', 'zookeeper-02'];

const { scenarios } = await loadScenarios(['test/real/maintenance']);

test('each maintenance scenario has a current saved outcome', () => {
  expect(scenarios.map((scenario) => typeof findSavedOutcome(scenario))).toEqual(
    Array(16).fill('object'),
  );
});

test.each(REPLAYED)('%s agrees with its saved outcome', async (prefix) => {
  const scenario = scenarios.find(({ name }) => name.startsWith(prefix))!;
  await holdToSaved(scenario, (await play(scenario, scenario.seed)).result);
});
