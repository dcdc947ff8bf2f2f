/** A NodeManager with recovery needs a port that is the same after each start, as Hadoop 3.3.6 says. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

test('recovery is refused with an ephemeral port', async () => {
  const conf = { 'yarn-site.xml': { 'yarn.nodemanager.recovery.enabled': true } };
  const played = await play({
    cluster: { extends: 'clusters/yarn-ha/one-host.yaml', conf },
    start: 'formatted',
    timeline: [
      { host: 'm1', run: 'yarn --daemon start nodemanager', exit: 1 },
      {
        host: 'm1',
        run: 'cat /root/hadoop-3.3.6/logs/*nodemanager*.log',
        expect: {
          stdout: {
            contains:
              'IllegalArgumentException: Cannot support recovery with an ephemeral server port. Check the setting of yarn.nodemanager.address',
          },
        },
      },
    ],
  });
  played.expectPassed();
});

test('a node that registers again without having lost its connection counts as back', async () => {
  const run = await play({
    cluster: {
      hosts: {
        m1: { roles: ['NameNode', 'DataNode', 'ResourceManager'] },
        w1: { roles: ['NodeManager'] },
      },
    },
    timeline: [{ fault: 'restart', process: 'ResourceManager' }, { wait: '2m' }],
    eventually: { measure: 'yarn-ha.until-nodes-are-back', is: 'at most 60s' },
  });
  run.expectPassed();
});
