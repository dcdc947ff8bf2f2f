/** The small damages that `npm run damages` drew: the simulation does in each what the real software did. */

import { test } from 'vitest';
import { loadScenarios } from '../../core/scenario/load-scenarios.ts';
import { play } from '../support/ways.ts';
import { holdToSaved } from './saved.ts';

const { scenarios } = await loadScenarios(['test/real/damages']);

for (const scenario of scenarios) {
  test(scenario.name, async () => {
    await holdToSaved(scenario, (await play(scenario, scenario.seed)).result);
  });
}
