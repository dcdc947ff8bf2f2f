/** Real runs check no invariants, so a violation in the simulation is reported, but is not a difference. */

import { readFileSync } from 'node:fs';
import { afterAll, assert, expect, test } from 'vitest';
import { compareScenario } from '../../../cli/commands/compare/comparison.ts';
import { isPlan, planComparison } from '../../../cli/commands/compare/plan.ts';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { readSaved } from '../../../features/compare/saved.ts';
import { RunPool } from '../../../features/run/pool/run-pool.ts';

const FILE = 'clusters/maintenance/zookeeper-restored.yaml';
const [saved] = readSaved('clusters/maintenance/real/zookeeper-restored.json');

const pool = new RunPool(1, 'inline');
afterAll(() => pool.close());

test.each([
  ['monday', 'partly same'],
  ['broken', 'differs'],
])('a restore without `accept-loss` that expects `%s` is `%s`', async (value, verdict) => {
  // On real hosts `accept-loss` does nothing, so the saved outcome also fits a pause in its place.
  const text = readFileSync(FILE, 'utf8')
    .replace('accept-loss: QuorumPeerMain', 'wait: 1ms')
    .replace('is: monday', `is: ${value}`);
  const { scenarios } = await loadScenarios([FILE], { texts: new Map([[FILE, text]]) });
  const plan = await planComparison(scenarios[0]!, 'real', pool);
  assert(isPlan(plan));

  const context = { pool, real: undefined, save: false, onProgress: () => {} };
  const comparison = await compareScenario({ ...plan, saved }, context);

  expect(comparison.verdict).toBe(verdict);
  expect(comparison.violatedInvariant).toMatch(/^zookeeper\//);
});
