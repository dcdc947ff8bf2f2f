/** Verdicts of `quorate assess` that must not depend on luck, on a guess, or on another service. */

import { resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Row } from '../../../features/assess/assessment.ts';
import { start } from '../../support/cli.ts';
import { HA, HA_CORE, ONE_REPLICA, PLAIN_HDFS, project, SMALL_HA, zooCfg } from './project.ts';

const cellOf = (row: Row | undefined, name: string) =>
  row?.cells.find(({ service }) => service === name);
const workers = (count: number) =>
  Array.from({ length: count }, (_, at) => `w${at + 1}\n`).join('');

test('clients hang on a dead NameNode, also with many workers', async () => {
  const here = project({ ...HA, 'etc/workers': workers(30) });
  const running = start(
    ['assess', 'etc', '--only', 'ash loses', '--seed', '7', '-j', '1'],
    {},
    here.folder,
  );
  await running.heard('ash loses power');
  running.child.kill('SIGINT');
  const { code, stdout, stderr } = await running.ended;
  expect(stderr).toMatch(/✗ ash loses power +HDFS > \d+ s/);
  // The search for changes has not run, so the report may not say that none helps.
  expect(stdout).not.toMatch(/No known (configuration )?change/);
  expect(code).toBe(130);
});

test.each([
  [4, '2'],
  [5, '4'],
])('a writer times out twice on one of %i DataNodes with seed %s', async (count, seed) => {
  const here = project({ ...PLAIN_HDFS, 'etc/workers': workers(count) });
  const { rows, changes } = await here.assess('etc', '--only', 'w1 loses', '--seed', seed);
  expect(rows[0]).toMatchObject({ holds: false, after: { holds: true } });
  expect(rows[0]!.cells[0]!.outageMs).toBeGreaterThan(120_000);
  expect(changes.map(({ id }) => id)).toEqual(['hdfs-ha/busy-spare-datanode']);
});

test('a row near the limit gets more runs, and shows the worst of them', async () => {
  const here = project({ 'etc/zoo.cfg': zooCfg(['ash', 'elm', 'oak']) });
  const zooKeeper = async (limit: string) =>
    (await here.assess('etc', '--only', 'pauses', '--limit', limit, '--no-advice')).rows[0]!
      .cells[0]!;
  const far = await zooKeeper('5m');
  const near = await zooKeeper(`${Math.round(1.3 * far.outageMs!)}ms`);
  expect([far.range?.runs, near.range?.runs]).toEqual([2, 6]);
  expect(near.outageMs).toBeGreaterThanOrEqual(far.outageMs!);
  expect(near.outageMs).toBeGreaterThan(near.range!.minMs);
});

test('an outage without an end names the time-out that the servers still wait for, and gets its change', async () => {
  const here = project({ 'etc/zoo.cfg': zooCfg(['ash', 'elm', 'oak'], 'syncLimit=2000') });
  const { rows, changes } = await here.assess('etc', '--only', 'oak loses', '--wait', '2m');
  expect(rows[0]?.cells[0]?.outage?.spent).toMatchObject([{ key: 'syncLimit * tickTime' }]);
  expect([changes[0]?.set[0]?.key, rows[0]?.after?.holds]).toEqual(['syncLimit', true]);
});

test('the margins of an ensemble follow its keys', async () => {
  const margins = async (syncLimit: number) => {
    const here = project({
      'etc/zoo.cfg': zooCfg(['ash', 'elm', 'oak'], `syncLimit=${syncLimit}`),
    });
    return (await here.assess('etc', '--only', 'killed', '--margins')).margins![0]!;
  };
  const [short, long] = [await margins(3), await margins(15)];
  expect(short.pause.value).toBeLessThanOrEqual(6_000);
  expect(long.pause.value).toBeGreaterThanOrEqual(20_000);
  expect(long.fsync!.value).toBeGreaterThan(short.fsync!.value);
  expect(short.packetLoss).toMatchObject({ unit: 'percent', isLowerBound: false });
});

describe('each service has its own explanation', () => {
  test('the only DataNode is a single point', async () => {
    const here = project({ ...PLAIN_HDFS, 'etc/workers': 'w1\n' });
    const { rows } = await here.assess('etc', '--only', 'w1 loses', '--wait', '2m', '--no-advice');
    expect(rows[0]?.singlePoints).toEqual([expect.stringContaining('w1 has the only DataNode')]);
  });

  test('the only ResourceManager does not hide why HDFS hangs', async () => {
    const here = project({
      ...SMALL_HA,
      'etc/yarn-site.xml': {
        'yarn.resourcemanager.hostname': 'ash',
        'yarn.nodemanager.aux-services': 'mapreduce_shuffle',
      },
    });
    const { rows, changes } = await here.assess(
      'etc',
      '--only',
      'ash loses',
      '--wait',
      '150s',
      '--limit',
      '2m',
      '--quick',
    );
    expect(cellOf(rows[0], 'YARN')?.singlePoints).toHaveLength(1);
    expect(cellOf(rows[0], 'HDFS')?.singlePoints).toBeUndefined();
    expect(changes.map(({ id }) => id)).toContain('hdfs-ha/calls-without-limit');
  });

  test('clients that name one NameNode are advised to name the nameservice', async () => {
    const here = project({
      ...SMALL_HA,
      'etc/core-site.xml': { ...HA_CORE, 'fs.defaultFS': 'hdfs://ash:8020' },
    });
    const flags = ['--only', 'NameNode is killed', '--wait', '2m', '--quick'];
    const { changes } = await here.assess('etc', ...flags);
    expect(changes).toMatchObject([{ set: [{ key: 'fs.defaultFS', value: 'hdfs://prod' }] }]);
  });
});

test.each([
  ['is only our guess leaves the cell unknown', {}, expect.stringContaining('Provide')],
  ['follows from the lists of hosts fails', { 'etc/regionservers': 'w1\nw2\n' }, undefined],
])('a single point that %s', async (_, lists, doubt) => {
  const here = project({
    ...PLAIN_HDFS,
    'etc/zoo.cfg': zooCfg(['ash', 'elm', 'oak']),
    ...lists,
    'etc/hbase-site.xml': {
      'hbase.rootdir': 'hdfs://ash:8020/hbase',
      'hbase.cluster.distributed': 'true',
      'hbase.zookeeper.quorum': 'ash,elm,oak',
    },
  });
  const { code, rows } = await here.assess(
    'etc',
    '--only',
    'HMaster is killed',
    '--wait',
    '2m',
    '--no-advice',
  );
  const cell = cellOf(rows[0], 'HBase');
  expect([cell?.holds, cell?.unknown]).toEqual([false, doubt]);
  expect(code).toBe(1);
});

test('`sshfence` keeps its safe timeout before a method that stops nothing', async () => {
  const keys = {
    'dfs.ha.fencing.methods': 'sshfence',
    'dfs.ha.fencing.ssh.private-key-files': '/root/.ssh/id_rsa',
  };
  const here = project({ ...SMALL_HA, 'etc/hdfs-site.xml': { ...ONE_REPLICA, ...keys } });
  const { changes } = await here.assess(
    'etc',
    '--only',
    'ash loses',
    '--wait',
    '4m',
    '--quick',
    '--allow-unsafe',
  );
  const values = Object.fromEntries(
    changes.flatMap(({ set }) => set.map(({ key, value }) => [key, value])),
  );
  expect(values['dfs.ha.fencing.methods']).toContain('/bin/true');
  expect(Number(values['dfs.ha.fencing.ssh.connect-timeout'] ?? 30_000)).toBeGreaterThanOrEqual(
    25_000,
  );
});

test('fencing that stops nothing stays out of the patch', async () => {
  const here = project({
    ...SMALL_HA,
    'etc/hdfs-site.xml': { ...ONE_REPLICA, 'dfs.ha.fencing.methods': 'sshfence' },
  });
  const found = await here.assess(
    'etc',
    '--only',
    'ash loses',
    '--limit',
    '5m',
    '--wait',
    '7m',
    '--patch',
    'fix.diff',
  );
  expect(found.decisions).toMatchObject([
    { id: 'hdfs-ha/fencing-needs-the-host', rows: [{ after: { holds: true } }] },
  ]);
  expect(here.read('fix.diff')).not.toContain('/bin/true');
  const timeout = found.decisions![0]!.set.find(({ key }) => key === 'ipc.client.rpc-timeout.ms');
  expect(Number(timeout?.value)).toBe(60_000);
  expect(cellOf(found.rows[0], 'HDFS')?.stoppedBy).toEqual([expect.stringContaining('`sshfence`')]);
});

test('the wait of `sshfence` is known by its key, and is shortened no further than is safe', async () => {
  const keys = {
    'dfs.ha.fencing.methods': 'sshfence\nshell(/bin/true)',
    'dfs.ha.fencing.ssh.private-key-files': '/root/.ssh/id_rsa',
    'dfs.ha.fencing.ssh.connect-timeout': '120000',
    'ipc.client.rpc-timeout.ms': '20000',
  };
  const here = project({
    ...SMALL_HA,
    'etc/hdfs-site.xml': { ...ONE_REPLICA, ...keys },
  });
  const { stdout } = await here.run(
    'assess',
    'etc',
    '--only',
    'ash loses',
    '--limit',
    '2m',
    '--quick',
    '-j',
    '1',
  );
  expect(stdout).toMatch(
    /`dfs.ha.fencing.ssh.connect-timeout` in hdfs-site.xml: `120000` → `25000`/,
  );
});

test('a client times out three times on a paused HMaster, although few moments lead to that', async () => {
  const cluster = resolve('clusters/hbase/cluster.yaml');
  const { rows } = await project({}).assess(cluster, '--only', 'HMaster pauses', '--no-advice');
  expect(cellOf(rows[0], 'HBase')?.outageMs).toBeGreaterThan(180_000);
});

test('a job waits for minutes if the lost host has a task, and not the ApplicationMaster', async () => {
  const here = project({
    ...PLAIN_HDFS,
    'etc/workers': workers(6),
    'etc/hdfs-site.xml': { 'dfs.client.socket-timeout': '3000' },
    'etc/yarn-site.xml': {
      'yarn.resourcemanager.hostname': 'ash',
      'yarn.nodemanager.aux-services': 'mapreduce_shuffle',
      'yarn.nm.liveness-monitor.expiry-interval-ms': '20000',
    },
  });
  const { rows } = await here.assess('etc', '--only', 'w1 loses', '--wait', '3m', '--no-advice');
  expect(cellOf(rows[0], 'YARN')?.outageMs).toBeGreaterThan(170_000);
});
