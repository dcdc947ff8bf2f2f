/** HBase of an old release, next to an old ZooKeeper. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

test('`hbase zkcli` keeps its own client, and a log split notes the old default', async () => {
  const cluster = {
    extends: 'quorate/hbase-tuned',
    software: { hbase: '2.2.3', zookeeper: '3.4.14' },
  };
  const timeline = [
    { host: 'm1', run: 'hbase zkcli get -s /hbase', expect: { contains: 'dataVersion' } },
    { fault: 'kill', process: 'HRegionServer', host: 'HRegionServer of hbase:meta' },
    { heal: 'daemons' },
    { wait: '1m' },
  ];

  const run = await play({ cluster, timeline }, { executor: 'inline' });

  run.expectPassed();
  expect(run.result.caveats?.map(({ name }) => name)).toContain(
    'The old default for log splitting',
  );
});

test('HBase before 2.5 survives a rolling restart of all DataNodes', async () => {
  const cluster = { extends: 'quorate/hbase-tuned', software: { hbase: '2.1.0' } };
  const workloads = { rows: { workload: 'hbase/rows', host: 'm1', every: '1s' } };
  const restarts = ['m1', 'm2', 'm3', 'm4'].flatMap((host) => [
    { wait: '10s' },
    { host, run: 'hdfs --daemon stop datanode && sleep 5 && hdfs --daemon start datanode' },
  ]);
  const timeline = [...restarts, { expect: { count: 'online HRegionServer', is: 4 } }];

  const run = await play({ cluster, workloads, timeline }, { executor: 'inline' });

  run.expectPassed();
});
