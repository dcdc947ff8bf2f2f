/** Files of several default blocks, with all that moves their data. */

import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const MIB = 1_048_576;
const cluster = {
  extends: './clusters/ha-hdfs/cluster.yaml',
  hosts: { m4: { ip: '192.168.0.5' } },
  conf: { workers: 'm1\nm2\nm3\nm4\n' },
};
const on = (run: string, expected?: unknown) => ({
  ...{ host: 'm1', run },
  ...(expected !== undefined && { expect: expected }),
});
const printing = (contains: string) => ({ stdout: { contains } });

test('a file survives a broken pipeline, is copied again, and is read back', async () => {
  // The text is in the second block, away from the borders of packets and pages.
  const make = '{ head -c 140000001 /dev/zero; echo middle; head -c 3M /dev/zero; } > /tmp/f';
  const content = [new Uint8Array(140_000_001), 'middle\n', new Uint8Array(3 * MIB)];
  const md5 = content.reduce((sum, part) => sum.update(part), createHash('md5')).digest('hex');
  const timeline = [
    on(make),
    {
      parallel: [
        on('hdfs dfs -put /tmp/f /f 2>&1', printing('Error Recovery')),
        {
          steps: [
            { wait: { event: 'hdfs-ha/replica', host: 'm1', state: 'RBW' } },
            { wait: '200ms' },
            { fault: 'kill', process: 'DataNode', host: 'm1' },
          ],
        },
      ],
    },
    {
      ...on('hdfs fsck /f -files -blocks | grep -c Live_repl=3', '2'),
      ...{ every: '30s', within: '15m' },
    },
    { fault: 'kill', process: 'DataNode', host: ['m2', 'm3'] },
    on('hdfs dfs -get /f /tmp/g 2>/dev/null && md5sum < /tmp/g', printing(md5)),
  ];
  (await play({ cluster, timeline })).expectPassed();
});

test('a terminal refuses to show a large file', async () => {
  const timeline = [
    {
      ...on('head -c 100M /dev/zero', {
        stderr: { matches: 'not modelled: .*to a file or a pipe' },
      }),
      exit: 1,
    },
  ];
  (await play({ cluster, start: 'bare', timeline })).expectPassed();
});

test('threads carry large packets as one thread does, and damage in zeros is noticed', async () => {
  const replica = "$(find /root/hdfs/datanode -name 'blk_*' ! -name '*.meta')";
  const timeline = [
    on('{ head -c 5M /dev/zero; head -c 2M /dev/urandom; } > /tmp/f'),
    on('hdfs dfs -D dfs.replication=2 -put /tmp/f /f; hdfs dfs -cat /f | wc -c', `${7 * MIB}`),
    on(`head -c 7M /dev/zero > ${replica}`),
    on('hdfs dfs -cat /f 2>/tmp/log | md5sum > /tmp/sum; md5sum < /tmp/f | diff - /tmp/sum'),
    on('cat /tmp/log', printing('Found Checksum error')),
  ];
  const inline = await play({ cluster, timeline }, { executor: 'inline' });
  const threads = await play({ cluster, timeline }, { executor: 'threads' });
  inline.expectPassed();
  expect(threads.result.traceHash).toBe(inline.result.traceHash);
});
