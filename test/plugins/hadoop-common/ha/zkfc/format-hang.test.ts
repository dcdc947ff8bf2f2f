/** The note that a forced `zkfc -formatZK` can hang on the real software. */

import { expect, test } from 'vitest';
import { play } from '../../../../support/play.ts';

test.each([
  ['3.3.6', 1, []],
  ['3.3.6', 2, ['ZOOKEEPER-4504']],
  ['3.4.2', 2, []],
])('on Hadoop %s, formatting %i times notes %j', async (hadoop, repeat, bugs) => {
  const run = await play({
    cluster: {
      software: { hadoop },
      hosts: {
        'm[1:2]': { roles: ['NameNode', 'DFSZKFailoverController'] },
        m3: { roles: ['QuorumPeerMain', 'JournalNode', 'DataNode'] },
      },
    },
    start: 'configured',
    timeline: [
      { host: 'm3', run: 'zkServer.sh start' },
      { repeat, steps: [{ host: 'm1', run: 'hdfs zkfc -formatZK -force' }] },
    ],
  });
  run.expectPassed();
  expect((run.result.caveats ?? []).map(({ name }) => name)).toEqual(bugs);
});
