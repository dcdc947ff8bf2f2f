/** Chains and rounds, on stores that lose writes and on their correct twins. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import type { LoadedScenario } from '../../../../core/scenario/scenario-loader.ts';
import { RandomStream } from '../../../../core/simulator/kernel/random.ts';
import { shrink } from '../../../../features/explore/finding/shrink.ts';
import { prepareScenarioUnderTest } from '../../../../features/explore/open-subject.ts';
import { StormGenerator } from '../../../../features/explore/storm/storm-generator.ts';
import { StormRunner } from '../../../../features/explore/trial.ts';
import { runnerInThisThread } from '../support.ts';

async function open(name: string): Promise<StormRunner> {
  const text = `{ cluster: test/fixtures/store/${name}.yaml, timeline: [] }`;
  const { loaded } = await loadScenarios(['a.yaml'], { texts: new Map([['a.yaml', text]]) });
  const runner = runnerInThisThread();
  const subject = await prepareScenarioUnderTest(loaded[0] as LoadedScenario, 0, runner, false);
  return new StormRunner(runner, [subject]);
}

test.each([
  ['unsynced', 'synced'],
  ['overwritten', 'replaced'],
])(
  'a storm of the first sweep fails on the %s store, and passes on the %s one',
  async (wrong, right) => {
    const trials = await open(wrong);
    const guide = new StormGenerator(trials.subjects[0]!);
    let trial = await trials.run(guide.calm());
    for (let number = 1; number <= 80 && !trial.symptom; number++) {
      guide.learn(trial.storm, trial.coverage!);
      trial = await trials.run(guide.next(new RandomStream(2, `storm/${number}`), true));
    }
    expect(trial.symptom?.name).toBe('linearizability');
    const { trial: shrunk } = await shrink(trial, trials, () => {});
    const fixed = await open(right);
    expect((await fixed.run(trial.storm)).result.passed).toBe(true);
    expect((await fixed.attempt(shrunk.storm))!.result.failure).toBeUndefined();
  },
);
