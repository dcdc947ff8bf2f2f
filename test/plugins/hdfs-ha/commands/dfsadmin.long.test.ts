import { expect, test } from 'vitest';
import { quorate } from '../../../support/cli.ts';
import { play } from '../../../support/play.ts';

test.each([
  ['-reconfig, -refreshNamenodes and -fetchImage act on running daemons', 'dfsadmin'],
  ['-restoreFailedStorage brings back a name directory that was full', 'restore-storage'],
  ['a DataNode that tolerates a failed volume gets its replicas again', 'failed-volume'],
])('%s', async (_, name) => {
  const { code, stdout } = await quorate(['run', `test/fixtures/changes/${name}.yaml`]);
  expect(code, stdout).toBe(0);
});

test.each([
  ['3.1.4', '1'],
  ['3.3.6', '2'],
])('-reconfig of Hadoop %s knows only the keys of that release', async (hadoop, count) => {
  const list = 'hdfs dfsadmin -reconfig datanode m3:9867 properties';
  const run = await play({
    cluster: { extends: './clusters/ha-hdfs/cluster.yaml', software: { hadoop } },
    timeline: [{ host: 'm3', run: `${list} | grep -cE 'moves|transfer.threads'`, expect: count }],
  });
  run.expectPassed();
});
