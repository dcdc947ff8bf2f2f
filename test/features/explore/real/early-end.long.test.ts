/** A real storm skips its remaining faults once its history looks wrong. */

import { test } from 'vitest';
import { stormCoverage } from '../../../../features/explore/coverage.ts';
import { prepareScenarioUnderTest } from '../../../../features/explore/open-subject.ts';
import type { Storm } from '../../../../features/explore/storm/storm.ts';
import { StormRunner } from '../../../../features/explore/trial.ts';
import { withStore } from './store.ts';

const served = (since: string) => ({
  step: { expect: { measure: 'clients.acknowledged', since, is: 'at least 60' }, within: '1m' },
});
const STORM: Storm = {
  kind: 'base',
  subject: 0,
  seed: 1,
  keys: [],
  skipsWaits: true,
  actions: [
    { step: { wait: '1ms', as: 'begun' } },
    served('begun'),
    { kind: 'restart', step: { fault: 'restart', process: 'Store', as: 'restarted' } },
    served('restarted'),
    { kind: 'pause', step: { fault: 'pause', process: 'Store', for: '100ms' } },
  ],
};

test.concurrent.for([
  { store: 'forgets', symptom: 'lost-writes', kinds: ['restart'], runs: 1 },
  { store: 'hides', symptom: undefined, kinds: ['restart', 'pause'], runs: 2 },
] as const)('a store that $store values gets $kinds', ({ store, ...expected }, { expect }) =>
  withStore(store, async (scenario, runner) => {
    const subject = await prepareScenarioUnderTest(scenario, 0, runner, false);
    const earlierRuns = runner.record.length;
    const { symptom, result, coverage } = (await new StormRunner(runner, [subject]).attempt(
      STORM,
    ))!;

    expect({
      symptom: symptom?.name,
      kinds: Object.keys(stormCoverage(STORM, subject, result, coverage!).kinds),
      runs: runner.record.length - earlierRuns,
    }).toEqual(expected);
  }),
);
