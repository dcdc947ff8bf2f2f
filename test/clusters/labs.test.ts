/** The lab of each system passes, and matches its saved outcome of the real software. The other scenarios are long tests. */

import { expect, it } from 'vitest';
import { loadScenarios } from '../../core/scenario/load-scenarios.ts';
import { play } from '../support/ways.ts';
import { playScenarios, SHORT_LABS } from './play-scenarios.ts';

const labs = await loadScenarios(SHORT_LABS);

it('the labs are valid', () => {
  expect(labs.problems).toEqual([]);
  expect(labs.scenarios.map(({ file }) => file).sort()).toEqual(SHORT_LABS);
});

playScenarios(labs.scenarios, 1, () => []);

it('a fault that waits for a trigger fails the scenario if the trigger never comes', async () => {
  const { scenarios } = await loadScenarios(['test/clusters/never-strikes.yaml']);
  const { failure } = (await play(scenarios[0]!, 1)).result;
  expect(failure).toMatchObject({ kind: 'fault', exit: 1 });
  expect(failure?.message).toBe(
    'the fault `kill` had no effect: its trigger (before the call `fsync`, number 500) never occurred',
  );
  expect(failure?.at.line).toBe(4);
});
