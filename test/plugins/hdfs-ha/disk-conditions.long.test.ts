/** A condition about disk space gives its operands, and names a property only if another value would help. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const HOSTS = {
  nn: { roles: ['NameNode', 'ResourceManager'] },
  d1: { roles: ['DataNode', 'NodeManager'] },
};
const CHECKER = 'yarn.nodemanager.disk-health-checker';
const WAIT = { wait: '7s' };

/** The message and the property of each condition, by its code. */
async function conditionsAfter(steps: object[], site: object = {}) {
  const conf = { 'hdfs-site.xml': site, 'yarn-site.xml': { [`${CHECKER}.interval-ms`]: 1000 } };
  const timeline = [...steps, WAIT, { host: 'nn', run: 'false' }];
  const { result } = await play(
    { cluster: { hosts: HOSTS, conf }, timeline },
    { executor: 'inline' },
  );

  const conditions = result.failure?.conditions ?? [];
  return Object.fromEntries(
    conditions.map(({ code, message, key = '' }) => [code, `${message} [${key}]`]),
  );
}

test('reserved space is blamed on the reservation', async () => {
  const conditions = await conditionsAfter([], { 'dfs.datanode.du.reserved': 100 * 2 ** 30 });
  expect(conditions).toMatchInlineSnapshot(`
    {
      "hdfs-ha/full-datanodes": "finds no disk space for a block of 134217728 bytes on 1 of 1 DataNodes: d1 []",
      "hdfs-ha/full-volumes": "has 0 MiB for a block of 134217728 bytes: capacity 93.13 GiB, used 0 MiB, reserved 100 GiB [dfs.datanode.du.reserved]",
    }
  `);
});

test('no property helps on a disk without a free byte', async () => {
  const fault = { fault: 'disk', host: ['nn', 'd1'], is: 'full' };
  expect(
    await conditionsAfter([fault], { 'dfs.datanode.du.reserved': 2 ** 30 }),
  ).toMatchInlineSnapshot(`
    {
      "hdfs-ha/full-datanodes": "finds no disk space for a block of 134217728 bytes on 1 of 1 DataNodes: d1 []",
      "hdfs-ha/full-volumes": "has 0 MiB for a block of 134217728 bytes: capacity 93.13 GiB, used 93.13 GiB, reserved 1 GiB []",
      "hdfs-ha/safe-mode": "is in safe mode: it found 0 bytes free for its edits, and needs 104857600 []",
      "yarn-ha/bad-directories": "is unhealthy: it cannot use 2 of its 2 directories (/tmp/hadoop-root/nm-local-dir: used space above threshold of 90.0%); 0 MiB of 93.13 GiB free at the last check []",
    }
  `);
});

test('the thresholds are named on a disk that is nearly full', async () => {
  const fault = { fault: 'disk', host: ['nn', 'd1'], is: 'full', free: '50MiB' };
  expect(await conditionsAfter([fault])).toMatchInlineSnapshot(`
    {
      "hdfs-ha/full-datanodes": "finds no disk space for a block of 134217728 bytes on 1 of 1 DataNodes: d1 [dfs.blocksize]",
      "hdfs-ha/full-volumes": "has 50 MiB for a block of 134217728 bytes: capacity 93.13 GiB, used 93.08 GiB, reserved 0 MiB []",
      "hdfs-ha/safe-mode": "is in safe mode: it found 52427985 bytes free for its edits, and needs 104857600 [dfs.namenode.resource.du.reserved]",
      "yarn-ha/bad-directories": "is unhealthy: it cannot use 2 of its 2 directories (/tmp/hadoop-root/nm-local-dir: used space above threshold of 90.0%); 50 MiB of 93.13 GiB free at the last check [yarn.nodemanager.disk-health-checker.max-disk-utilization-per-disk-percentage]",
    }
  `);
});

test('a shortage that has ended is no longer reported', async () => {
  const fault = { fault: 'disk', host: ['nn', 'd1'], is: 'full', free: '50MiB', for: '7s' };
  expect(await conditionsAfter([fault, WAIT])).toMatchInlineSnapshot(`
    {
      "hdfs-ha/safe-mode": "has enough disk space again, but has not been told to leave safe mode []",
    }
  `);
});

test('a missing directory is not called a full disk', async () => {
  const removal = { host: 'nn', run: 'rm -r /name' };
  expect(
    await conditionsAfter([removal], { 'dfs.namenode.name.dir': '/name' }),
  ).toMatchInlineSnapshot(`
    {
      "hdfs-ha/safe-mode": "is in safe mode: its edits directory /name is missing []",
    }
  `);
});
