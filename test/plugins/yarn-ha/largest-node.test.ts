/** No container is larger than the largest node. The text is that of `SchedulerUtils` of Hadoop 3.3.6. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

const EXAMPLES = '/root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar';

test('a job is refused whose ApplicationMaster fits on no node', async () => {
  const conf = { 'yarn-site.xml': { 'yarn.nodemanager.resource.memory-mb': 1024 } };
  const played = await play({
    cluster: { extends: 'clusters/yarn-ha/one-host.yaml', conf },
    timeline: [
      // Until then, nodes may still register, and the job would be accepted and wait.
      { wait: '10s' },
      {
        host: 'm1',
        run: `yarn jar ${EXAMPLES} pi 1 1`,
        exit: 255,
        expect: {
          output: {
            contains:
              'Requested resource type=[memory-mb], Requested resource=<memory:1536, vCores:1>, maximum allowed allocation=<memory:1024, vCores:4>, please note that maximum allowed allocation is calculated by scheduler based on maximum resource of registered NodeManagers, which might be less than configured maximum allocation=<memory:8192, vCores:4>',
          },
        },
      },
    ],
  });
  played.expectPassed();
});
