/** The checks `hdfs` and `datanode`, where the comparison with the operator's commands does not reach. */

import { expect, test } from 'vitest';
import { resultOf, verdictOf } from '../../../support/verdicts.ts';

const DATANODE = { roles: ['DataNode'] };
const CLUSTER = {
  hosts: { nn: { roles: ['NameNode'] }, d1: DATANODE, d2: DATANODE, d3: DATANODE, c1: {} },
};
const PUT = '{ host: d1, run: echo hello | hdfs dfs -D dfs.replication=1 -put - /a }';

test('a file without a replica keeps its length, and has no text', async () => {
  const { failure } = await resultOf(
    `timeline:
  - ${PUT}
  - { expect: [{ hdfs: /a, is: hello, live-replicas: 1 }, { not: { hdfs: /, readable: true } }] }
  - { fault: kill, process: DataNode, host: d1 }
  - { expect: { datanode: d1, is: stale }, within: 25s..35s }
  - { expect: [{ datanode: each DataNode, is: live }, { datanode: c1, is: unlisted }] }
  - { expect: { hdfs: /a, length: 6, readable: false } }
  - { expect: { hdfs: /a, is: hello } }`,
    CLUSTER,
  );
  expect(failure).toMatchObject({
    at: { line: 8 },
    actual:
      '/a is a file\nits block blk_1073741825 cannot be read: the DataNode on d1 is unavailable',
  });
});

test('a replica that the NameNode still counts on a dead DataNode is not live', async () => {
  const { failure } = await resultOf(
    `timeline:
  - { host: c1, run: echo hello | hdfs dfs -put - /a }
  - { fault: kill, process: DataNode, host: d1 }
  - { expect: { hdfs: /a, live-replicas: at least 2 } }
  - { expect: { hdfs: /a, live-replicas: 3 } }`,
    CLUSTER,
  );
  expect(failure?.at?.line).toBe(5);
  expect(failure?.actual).toContain(
    'the NameNode counts 3, and 2 can be read; the DataNode on d1 is unavailable',
  );
});

test('a damaged replica is named by its host', async () => {
  const text = `timeline:
  - ${PUT}
  - { host: d1, run: 'echo jello > $(find / -name blk_1073741825)' }
  - { expect: { hdfs: /a, readable: true } }`;
  expect((await resultOf(text, CLUSTER)).failure?.actual).toContain('the replica on d1 is corrupt');
});

test('a negated check shows what matched', async () => {
  const text = `timeline:
  - { host: c1, run: (seq 200; echo late) | hdfs dfs -put - /a }
  - { expect: { not: { hdfs: /a, replication: at least 2, contains: late } } }`;
  const { failure } = await resultOf(text, CLUSTER);
  expect(failure?.actual).toContain('replication is 3\nits text is "…late');
});

test.each([false, true])(
  'a file that only some hosts can read is unknown, with only-new: %s',
  async (isOnlyNew) => {
    const { failure } = await resultOf(
      `timeline:
  - ${PUT}
  - { fault: partition, between: [c1, d1], only-new: ${isOnlyNew} }
  - { expect: { any: [{ hdfs: /a, readable: true }, { hdfs: /a, readable: false }] } }`,
      CLUSTER,
    );
    expect(failure?.actual).toContain('it cannot be read from c1, but can from other hosts');
  },
);

test('a file stays readable while it grows, and its snapshot keeps the old text', async () => {
  const text = `timeline:
  - { host: c1, run: "echo hello | hdfs dfs -put - /a; hdfs dfsadmin -allowSnapshot /; hdfs dfs -createSnapshot / s" }
  - always: { hdfs: /a, contains: hello }
    steps: [{ repeat: 3, steps: [{ host: c1, run: echo more | hdfs dfs -appendToFile - /a }] }]
  - { expect: [{ hdfs: /a, is: { lines: [hello, more, more, more] } }, { hdfs: /.snapshot/s/a, is: hello }] }`;
  expect(await verdictOf(text, CLUSTER)).toBe('passed');
});

test('an erasure-coded file is restored from its parity, whichever DataNode is silent', async () => {
  const text = `timeline:
  - host: c1
    run: |
      hdfs ec -enablePolicy -policy XOR-2-1-1024k
      hdfs ec -setPolicy -path / -policy XOR-2-1-1024k
      (echo first; head -c 1048568 /dev/zero; echo across) | hdfs dfs -put - /a
  - { expect: { hdfs: /a, live-replicas: 3 } }
  - each: { node: [d1, d2, d3] }
    steps:
      - { fault: pause, process: DataNode, host: node }
      - { expect: { hdfs: /a, is: { contains: [first, across] } } }
      - { heal: all }
  - { fault: kill, process: 2 of DataNode }
  - { expect: { hdfs: /a, readable: false } }`;
  expect(await verdictOf(text, CLUSTER)).toBe('passed');
});

test('a long file is readable, but its text is not tested', async () => {
  const { failure } = await resultOf(
    `timeline:
  - { host: c1, run: head -c 5000000 /dev/zero | hdfs dfs -D dfs.blocksize=2m -put - /a }
  - { expect: { hdfs: /a, readable: true } }
  - { expect: { not: { hdfs: /a, contains: x } } }`,
    CLUSTER,
  );
  expect(failure?.actual).toContain('its text was not read: more than 4194304 bytes');
});

test('`datanode` means only the DataNodes among the hosts of `rest`', async () => {
  const text = (state: string) => `timeline:
  - { fault: kill, process: DataNode, host: d1 }
  - { expect: { datanode: rest, is: ${state} } }`;
  expect(await verdictOf(text('live'), CLUSTER)).toBe('passed');
  expect(await verdictOf(text('dead'), CLUSTER)).toMatch(/the check failed/);
});
