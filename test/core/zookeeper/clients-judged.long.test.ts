/**
 * The scenario that has everything judged that clients hear: an error that they would notice ends it
 * with the invariant that speaks of it. `clusters.long.test.ts` plays it without an error.
 */

import { expect, it } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { mutantStep, TEST_PLUGIN } from '../../support/random-faults.ts';
import { play } from '../../support/ways.ts';

async function judged(error: string): Promise<ScenarioModel> {
  const { scenarios, problems } = await loadScenarios(['clusters/zk-ensemble/clients-judged.yaml']);
  expect(problems).toEqual([]);
  const scenario = scenarios[0]!;
  const { cluster, timeline } = scenario;
  const [first, ...others] = timeline;
  return {
    ...scenario,
    cluster: { ...cluster, plugins: [...cluster.plugins, TEST_PLUGIN] },
    timeline: [first!, mutantStep(scenario, error), ...others],
  };
}

it.each([
  ['recursive-is-flat', 'watches'],
  ['write-without-permission', 'linearizable-writes'],
  ['read-without-permission', 'answers'],
])('the clients-judged scenario fails if the servers have the bug %s', async (error, invariant) => {
  const { failure } = (await play(await judged(error), 1)).result;
  expect(failure).toMatchObject({ kind: 'invariant', exit: 1 });
  expect(JSON.stringify(failure)).toContain(`zookeeper/${invariant}`);
});
