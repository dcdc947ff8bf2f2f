/** Storms have the default restart times, and a finding, which takes no defaults, repeats them. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import type { LoadedScenario } from '../../../core/scenario/scenario-loader.ts';
import { RandomStream } from '../../../core/simulator/kernel/random.ts';
import { prepareScenarioUnderTest } from '../../../features/explore/open-subject.ts';
import { buildStormCluster } from '../../../features/explore/trial.ts';
import { useDefaultTiming } from '../../support/timing.ts';
import { project } from '../assess/project.ts';
import { runnerInThisThread } from './support.ts';

useDefaultTiming();

test('the cluster of a storm states the default restart times', async () => {
  const { folder } = project({ 'a.yaml': 'cluster: quorate/zookeeper\ntimeline: []' });
  const [loaded] = (await loadScenarios([`${folder}/a.yaml`])).loaded as LoadedScenario[];
  const subject = await prepareScenarioUnderTest(loaded!, 0, runnerInThisThread(), false);

  const storm = subject.baseStorm(new RandomStream(0, 'storm'));

  expect(buildStormCluster(storm, subject, false)).toMatchObject({
    'restart-times': { QuorumPeerMain: '1s..8s' },
  });
});
