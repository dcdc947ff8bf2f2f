/** The opening finds what goes wrong after a crash of a real service. */

import { test } from 'vitest';
import { RandomStream } from '../../../../core/simulator/kernel/random.ts';
import { prepareScenarioUnderTest } from '../../../../features/explore/open-subject.ts';
import { StormGenerator } from '../../../../features/explore/storm/storm-generator.ts';
import { StormRunner } from '../../../../features/explore/trial.ts';
import { lacksDisks } from '../../machine/disk/support.ts';
import { withStore } from './store.ts';

test.skipIf(lacksDisks).concurrent.for([
  { store: 'spoils', opening: 'stop after kill of Store' },
  { store: 'rewrites', opening: 'kill during recovery of Store' },
] as const)(
  '`$opening` loses the writes of a store that $store',
  ({ store, opening }, { expect }) =>
    withStore(
      store,
      async (scenario, runner) => {
        const subject = await prepareScenarioUnderTest(scenario, 0, runner, false);
        const guide = new StormGenerator(subject);
        const storm = guide
          .opening({ storm: guide.calm(), points: [] }, new RandomStream(1, 'test'))
          .flatMap((series) => series.items ?? series)
          .find((item) => item.opening === opening)!;

        const trial = await new StormRunner(runner, [subject]).attempt(storm);
        expect(trial!.symptom?.name).toBe('lost-writes');
      },
      '{}',
    ),
);
