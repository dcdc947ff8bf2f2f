/** The note that `zkfc -formatZK` can hang on the real software if it deletes znodes. */

import { expect, test } from 'vitest';
import { play } from '../../../../support/play.ts';

const FORCED = 'hdfs zkfc -formatZK -force';

test.each([
  ['3.3.6', 1, FORCED, []],
  ['3.3.6', 2, FORCED, ['ZOOKEEPER-4504']],
  ['3.3.6', 2, 'echo Y | hdfs zkfc -formatZK', ['ZOOKEEPER-4504']],
  ['3.4.2', 2, FORCED, []],
])('on Hadoop %s, %i runs of `%s` note %j', async (hadoop, repeat, command, bugs) => {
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
      { repeat, steps: [{ host: 'm1', run: command }] },
    ],
  });
  run.expectPassed();
  expect((run.result.caveats ?? []).map(({ name }) => name)).toEqual(bugs);
});
