/** The output that scripts parse has the format of the selected Hadoop release. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

const prints = (run: string, text: string) => ({ host: 'a', run, expect: text });
const lacks = (command: string, pattern: string) => ({
  host: 'a',
  run: `${command} >out && ! grep -E '${pattern}' out`,
});

async function caveatsOf(hadoop: string, steps: readonly { host: string; run: string }[]) {
  const cluster = {
    hosts: { a: { roles: ['NameNode', 'DataNode', 'ResourceManager', 'NodeManager'] } },
    software: { hadoop },
  };
  const write = { host: 'a', run: 'echo hello | hdfs dfs -Ddfs.replication=1 -put - /f' };
  const run = await play({ cluster, timeline: [write, ...steps] }, { executor: 'inline' });
  run.expectPassed();
  return (run.result.caveats ?? []).map(({ name }) => name);
}

const NODE_STATUS = "yarn node -status $(yarn node -list | awk '/RUNNING/ {print $1}')";

test('Hadoop 2.7 prints its own reports', async () => {
  const caveats = await caveatsOf('2.7.7', [
    prints('hdfs dfs -du /f', '6  /f'),
    prints('hdfs dfsadmin -report | grep ^Under', 'Under replicated blocks: 0'),
    lacks('hdfs dfsadmin -report', 'Erasure|Pending|Block Report|Num of Blocks'),
    prints('hdfs fsck /f | sed -n 2,4p', '.Status: HEALTHY\n Total size:\t6 B\n Total dirs:\t0'),
    lacks('hdfs fsck /', 'Erasure|Replicated|Missing blocks|queued'),
    lacks('yarn application -list', 'tags'),
    lacks(NODE_STATUS, 'Attributes|Utilization'),
  ]);

  expect(caveats).toEqual([]);
});

test('`fsck` of Hadoop 2 counts a missing block as corrupt, and its details get a note', async () => {
  const caveats = await caveatsOf('2.10.2', [
    { host: 'a', run: "find /root /tmp -name 'blk_*' -delete; ! hdfs dfs -cat /f" },
    { host: 'a', run: 'hdfs --daemon stop datanode; hdfs --daemon start datanode; sleep 20' },
    prints("hdfs fsck /f | awk '/Corrupt blocks|MISSING BLOCKS/ {print $3}'", '1\n1'),
  ]);

  expect(caveats).toContain('The detailed output of fsck');
});

test('Hadoop 3.1 lacks only the newest lines', async () => {
  const caveats = await caveatsOf('3.1.4', [
    prints('hdfs dfs -du /f', '6  6  /f'),
    prints("hdfs dfsadmin -report | grep -c 'highest priority'", '2'),
    lacks('hdfs fsck / -files', 'queued'),
    lacks(NODE_STATUS, 'Attributes'),
  ]);

  expect(caveats).toEqual(["a node's utilization"]);
});

test("a vendor's Hadoop 3.1 keeps the newest lines, with a note", async () => {
  const caveats = await caveatsOf('3.1.1.7.1.7.0-551', [
    prints("hdfs fsck / | grep -c 'Blocks queued'", '2'),
    prints(`${NODE_STATUS} | grep -c Attributes`, '1'),
  ]);

  expect(caveats).toContain('The absence of some values of fsck');
  expect(caveats).toContain('The absence of some values of yarn node -status');
});
