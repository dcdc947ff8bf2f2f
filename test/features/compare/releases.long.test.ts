/** On the newer release lines too, the simulation does what the real software did. */

import { afterAll, assert, expect, test } from 'vitest';
import { compareScenario } from '../../../cli/commands/compare/comparison.ts';
import { isPlan, planComparison } from '../../../cli/commands/compare/plan.ts';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { RunPool } from '../../../features/run/pool/run-pool.ts';
import { filedUnder, releaseEntry, releaseOutcomes } from '../../real/release-outcomes.ts';
import { expectKnown } from '../../real/saved.ts';
import { OUTCOME_JUDGES, sampled } from '../../support/sampled.ts';

const pool = new RunPool(1, 'inline');
afterAll(() => pool.close());

const outcomes = sampled(releaseOutcomes(), releaseEntry, [...OUTCOME_JUDGES, 'clusters/named']);

test.each(outcomes.map((outcome) => [outcome.key, outcome] as const))(
  '%s',
  async (key, outcome) => {
    const { product, version, file, saved } = outcome;
    expect(saved.versions[product]).toBe(version);
    const { scenarios } = await loadScenarios([file], { software: { [product]: version } });
    const scenario = scenarios.find(({ name }) => name === saved.name) ?? scenarios[0]!;
    const plan = await planComparison(filedUnder(outcome, scenario), 'saved', pool);
    assert(isPlan(plan), `the saved outcome does not fit ${file}`);
    const context = { pool, real: undefined, save: false, onProgress: () => {} };
    expectKnown(key, (await compareScenario(plan, context)).differences!);
  },
);
