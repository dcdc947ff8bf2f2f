/** `assess` says first what it has understood, and runs its doubts both ways. */

import { expect, test } from 'vitest';
import { HA_HDFS, ONE_REPLICA, PLAIN_HDFS, project, SMALL_HA, zooCfg } from './project.ts';

const QUICK = ['--no-advice', '--wait', '2m'];
const HOSTS = ['ash', 'elm', 'oak'];

test('the account comes before any row, in each format', async () => {
  const here = project({ 'etc/zoo.cfg': zooCfg(HOSTS), 'etc/notes.txt': 'x' });
  const reporters = ['json', 'markdown', 'html'].flatMap((name) => [
    '--reporter',
    `${name}=${name}`,
  ]);
  const { stderr } = await here.run('assess', 'etc', '--only', 'killed', '-j', '1', ...reporters);
  const inOrder = /QuorumPeerMain.*zoo\.cfg.*notes\.txt.*loss of a rack.*is killed/s;
  for (const text of [
    stderr,
    here.read('markdown'),
    here.read('html').replace(/<script.*?<\/script>/gs, ''),
  ])
    expect(text).toMatch(inOrder);
  const { account, passed } = JSON.parse(here.read('json'));
  expect(account.files).toEqual([
    { path: 'notes.txt', use: 'unread' },
    { path: 'zoo.cfg', use: 'used' },
  ]);
  expect(passed).toBe(true);
});

test.each([
  ['is UNKNOWN if its racks are not known', {}, /UNKNOWN .*no rack failure was tested/],
  [
    'passes if its table has no racks',
    { 'etc/topology_mappings.data': '[network_topology]\nw1=/default-rack\n' },
    /PASS /,
  ],
])('a cluster with a topology script %s', async (_, table, verdict) => {
  const core = {
    'fs.defaultFS': 'hdfs://ash:8020',
    'net.topology.script.file.name': '/topology_script.py',
  };
  const here = project({ ...PLAIN_HDFS, 'etc/core-site.xml': core, ...table });
  const { stdout } = await here.run('assess', 'etc', '--only', 'disk of w1', '-j', '1', ...QUICK);
  expect(stdout).toMatch(verdict);
});

async function verdictsOf(files: Parameters<typeof project>[0], only: string) {
  const { rows } = await project(files).assess('.', '--only', only, ...QUICK);
  const cells = rows.map(({ name, cells }) => [name, cells.at(-1)!] as const);
  return Object.fromEntries(
    cells.map(([name, { unknown, holds }]) => [name, unknown ? 'unknown' : holds]),
  );
}

test('a stale worker leaves only those rows unknown that it would change', async () => {
  const service = (role: string) =>
    `{ image: 'apache/hadoop:3.3.6', command: [hdfs, ${role}], volumes: ['./etc:/opt/hadoop/etc/hadoop'] }`;
  const files = {
    ...PLAIN_HDFS,
    'compose.yaml': `services: { ash: ${service('namenode')}, w1: ${service('datanode')} }`,
    'etc/hdfs-site.xml': { 'dfs.replication': '2' },
    'etc/workers': 'w1\nretired\nretired2\n',
  };
  expect(await verdictsOf(files, '/killed|disk of w1/')).toEqual({
    'the NameNode is killed': false,
    'the disk of w1 is full': 'unknown',
  });
});

test.each([
  ['restart: always', true],
  ["restart: 'no'", false],
  ["restart: always, command: [sh, -c, 'zkServer.sh start; sleep 9d']", 'unknown'],
])('with %s, the kill of the only server gives %s', async (fields, verdict) => {
  const files = { 'compose.yaml': `services: { zk: { image: 'zookeeper:3.8.4', ${fields} } }` };
  expect(Object.values(await verdictsOf(files, 'killed'))).toEqual([verdict]);
});

test('two versions of a file leave only those rows unknown in which they differ', async () => {
  const files = { 'a/zoo.cfg': zooCfg(HOSTS), 'b/zoo.cfg': zooCfg(HOSTS, 'syncLimit=50') };
  expect(await verdictsOf(files, '/killed|pauses/')).toEqual({
    'the leader QuorumPeerMain is killed': true,
    'the leader QuorumPeerMain pauses': 'unknown',
  });
});

test.each([
  ['does not hide a manual failover', 'false', false],
  ['leaves an automatic failover unknown', 'true', 'unknown'],
])('a missing fencing script %s', async (_, isAutomatic, verdict) => {
  const hdfs = {
    ...HA_HDFS,
    'dfs.replication': '1',
    'dfs.ha.fencing.methods': 'shell(/opt/fence.sh)',
    'dfs.ha.automatic-failover.enabled': isAutomatic,
  };
  const verdicts = await verdictsOf(
    { ...SMALL_HA, 'etc/hdfs-site.xml': hdfs },
    'NameNode is killed',
  );
  expect(Object.values(verdicts)).toEqual([verdict]);
});

test.each([
  ['both versions have', 'electionAlg=0', 'FAIL'],
  ['only one version has', '', 'UNKNOWN'],
])('a refused value that %s gives its verdict', async (_, other, verdict) => {
  const here = project({
    'a/zoo.cfg': zooCfg(HOSTS, 'syncLimit=5\nmaxClientCnxns=9\nelectionAlg=0'),
    'b/zoo.cfg': zooCfg(HOSTS, `syncLimit=6\n${other}`),
  });
  expect((await here.run('assess', '.', '-j', '1')).stdout).toContain(` ${verdict}  Cluster`);
});

test('a version of a file that configures racks is not settled by the rows of one without', async () => {
  const core = PLAIN_HDFS['etc/core-site.xml'];
  const files = {
    'etc/core-site.xml': { ...core, 'ipc.client.connect.timeout': '5000' },
    'etc/zoo.cfg': zooCfg(HOSTS),
    'etc/hdfs-site.xml': { 'dfs.replication': '1' },
    'etc/workers': 'w1\n',
    'next/core-site.xml': { ...core, 'net.topology.script.file.name': '/srv/racks.py' },
  };
  expect(Object.values(await verdictsOf(files, 'QuorumPeerMain is killed'))).toEqual(['unknown']);
});

test('a version of a file that raises a doubt of its own settles nothing', async () => {
  const withFencing = (method: string) => ({ ...ONE_REPLICA, 'dfs.ha.fencing.methods': method });
  const files = {
    ...SMALL_HA,
    'etc/hdfs-site.xml': { ...withFencing('shell(/bin/true)'), 'dfs.heartbeat.interval': '2' },
    'next/hdfs-site.xml': withFencing('shell(/opt/fence.sh)'),
  };
  expect(Object.values(await verdictsOf(files, 'NameNode is killed'))).toEqual(['unknown']);
});
