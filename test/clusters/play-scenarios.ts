/**
 * Plays the scenarios of `clusters/` as they stand, inline, and compares the trace with that of other
 * ways of running them. Test files share out scenarios and seeds.
 */

import { afterAll, expect, test } from 'vitest';
import { makeRegistry } from '../../core/plugin/loading/registry.ts';
import type { Failure } from '../../core/result/failure.ts';
import { isAboutAllRuns } from '../../core/rules/catalogue.ts';
import { adaptScenario } from '../../core/runner/replay/adapt-scenario.ts';
import { withPendingJobsVerified } from '../../core/runner/verdict/pending-jobs.ts';
import { applyNotes } from '../../core/runner/verdict/verdict.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { holdToSaved } from '../real/saved.ts';
import { Comparison, type Mode } from '../support/compare.ts';
import { ADD_A_ROW, unexplained } from './unexplained.ts';

/** `npm test` plays these, and the long tests play all others. */
export const SHORT_LABS = ['ha-hdfs', 'hbase', 'yarn-ha', 'zk-ensemble'].map(
  (name) => `clusters/${name}/lab.yaml`,
);

/** The seed 1 stands for each scenario's own. `waysOf`: how a scenario is run besides inline; undefined: not at all. */
export function playScenarios(
  scenarios: readonly ScenarioModel[],
  wantedSeed: number,
  waysOf: (scenario: ScenarioModel, at: number) => readonly Mode[] | undefined,
): void {
  const comparison = new Comparison('one process');
  afterAll(() => comparison.end());

  for (const [at, scenario] of scenarios.entries()) {
    const modes = waysOf(scenario, at);
    if (!modes) continue;
    const seed = wantedSeed === 1 ? scenario.seed : wantedSeed;
    const ways = ['inline', ...modes].join(', ');
    test(`${scenario.file}: ${scenario.name} (seed ${seed}, ${ways})`, async () => {
      const before = scenarios[(at + 1) % scenarios.length]!;
      const result = await comparison.compare(scenario, seed, modes, before);
      const verified = await withPendingJobsVerified(result, scenario, (replay) =>
        comparison.compare(adaptScenario(scenario, replay, makeRegistry([])), seed, [], before),
      );
      // One cell, or another seed, cannot show that a check is empty.
      const isAlone = seed === scenario.seed && Object.keys(scenario.cell).length === 0;
      const strict = applyNotes(verified, ({ code }) => isAlone || !isAboutAllRuns(code));
      expect(told(strict.failure)).toBe('passed');
      const wrongReads = result.workloads.map(({ measures }) => measures['wrong-reads']?.value);
      if (!scenario.fails) expect(wrongReads.filter(Boolean)).toEqual([]);
      if (seed !== scenario.seed) return;
      await holdToSaved(scenario, result);
      expect(unexplained(result.errors), ADD_A_ROW).toEqual([]);
    });
  }
}

/** What a reader of a red test wants to see. */
function told(failure: Failure | undefined): string {
  if (!failure) return 'passed';
  const { at, message, expected, actual, detail = '' } = failure;
  return `${at.file}:${at.line}: ${message}\nexpected ${expected}\nactual ${actual}\n${detail}`;
}
