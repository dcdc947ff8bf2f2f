/** The checks `hdfs` and `row` hold for what is there, and for nothing else. */

import { expect, test } from 'vitest';
import { play } from '../support/play.ts';

const path = { hdfs: '/a/f' };
const row = { row: 'x y', table: 't' };
const holds = (yes: object[], no: object[]) =>
  [...yes, ...no.map((check) => ({ not: check }))].map((check) => ({ expect: check }));

test('files in HDFS and rows in HBase', async () => {
  const played = await play({
    cluster: { extends: 'clusters/hbase/cluster.yaml' },
    timeline: [
      { host: 'm1', run: 'hdfs dfs -mkdir /a; echo tea | hdfs dfs -put - /a/f' },
      {
        host: 'm1',
        run: 'hbase shell -n',
        stdin: "create 't', 'f', SPLITS => ['m']; put 't', 'x y', 'f:a', 'tea'",
      },
      ...holds(
        [
          { ...path, length: 4, owner: 'root', permission: 'rw-r--r--', directory: false },
          { hdfs: '/a', directory: true },
          { hdfs: '/b', exists: false },
          { ...row, column: 'f:a', is: 'tea' },
          { ...row, column: 'f:b', exists: false },
          { row: 'b', table: 'default:t', exists: false },
        ],
        [
          ...[{ length: 5 }, { owner: 'ann' }, { directory: true }, { exists: false }].map(
            (one) => ({ ...path, ...one }),
          ),
          { hdfs: '/a', length: 'at least 0' },
          { hdfs: '/b' },
          ...[{ is: 'milk' }, { exists: false }, { column: 'f:b' }].map((one) => ({
            ...row,
            ...one,
          })),
        ],
      ),
    ],
  });
  played.expectPassed();
});

test.each([
  [{ row: 'b', table: 'none', exists: false }, 'no RegionServer has an open region of none'],
  [{ hdfs: '/b', exists: false }, 'no NameNode is active'],
])('%j neither holds nor fails while nobody serves it', async (check, seen) => {
  const played = await play({
    cluster: { extends: 'clusters/hbase/cluster.yaml' },
    timeline: [
      { fault: 'kill', process: 'NameNode', host: 'm1' },
      { expect: { any: [check, { not: check }] } },
    ],
  });
  expect(played.expectFailed('expectation').actual).toContain(seen);
});

test('only a NameNode that serves answers for a file', async () => {
  const steps = [
    { fault: 'pause', process: 'NameNode', host: 'old' },
    { expect: { role: 'NameNode', host: 'other', is: 'active' }, within: '3m' },
  ];
  const played = await play({
    cluster: { extends: 'clusters/ha-hdfs/cluster.yaml' },
    let: { old: 'active NameNode', other: 'standby NameNode' },
    timeline: [
      { host: 'm3', run: 'hdfs dfs -mkdir /a' },
      { always: { hdfs: '/a' }, steps },
      { host: 'm3', run: 'hdfs dfs -fs hdfs://${{ other.host }}:9000 -rmdir /a' },
      { expect: { hdfs: '/a', exists: false } },
    ],
  });
  played.expectPassed();
});
