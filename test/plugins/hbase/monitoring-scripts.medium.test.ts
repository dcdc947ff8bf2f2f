/** What monitoring and maintenance scripts ask of a running cluster. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const SERVER_BEAN = 'Hadoop:service=HBase,name=RegionServer,sub=Server';

test('an attribute that the bean lacks gets a note, and `hlog_roll` rolls the log', async () => {
  const runs = [
    'hdfs dfs -ls -C /hbase/WALs | head -1 | sed "s,.*/,," > server; host=$(cut -d, -f1 server)',
    `curl -s "$host:16030/jmx?get=${SERVER_BEAN}::flushQueueLength"`,
    `curl -s "$host:16030/jmx?get=${SERVER_BEAN}::misspelt"`,
    'curl -s $host:16030/jmx | grep -e regionCount -e compactionQueueLength',
    'curl -s m1:9870/jmx > beans; jq ".beans[] | .RpcQueueTimeAvgTime, .MissingBlocks" beans',
    'saved=$(cat beans); echo "$saved" | grep -i -e lockqueuelength -e MissingBlocks',
    `awk '/MemHeapUsedM/' beans`,
    'sed -n /TopUserOpCounts/p beans',
    `jq -e '[.beans[].RpcAuthorizationSuccesses] | add > 0' beans`,
    `echo "hlog_roll '$(cat server)'" | hbase shell -n`,
  ];
  const timeline = runs.map((run) => ({ host: 'm1', run }));
  const played = await play(
    { cluster: 'quorate/full-stack-tuned', timeline },
    { executor: 'inline' },
  );

  const names = played.expectPassed().result.vacuous.map(({ why }) => /`(\w+)` at/.exec(why)?.[1]);
  expect(names.filter(Boolean)).toEqual([
    'flushQueueLength',
    'misspelt',
    'compactionQueueLength',
    'RpcQueueTimeAvgTime',
    'lockqueuelength',
    'MemHeapUsedM',
    'TopUserOpCounts',
  ]);
});
