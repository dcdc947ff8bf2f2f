/** What the daemons and commands of HDFS say that they are waiting for. */

import { expect, test } from 'vitest';
import { resultOf } from '../../support/verdicts.ts';

const DATANODE = { roles: ['DataNode'] };
const FAST_DEATH = { 'dfs.namenode.heartbeat.recheck-interval': 1000 };
const PUT = '{ host: d1, run: echo hello | hdfs dfs -D dfs.replication=1 -put - /a }';
const RESTART = '{ host: nn, run: hdfs --daemon stop namenode; hdfs --daemon start namenode }';

function single(site: object = {}, files: object = {}): object {
  const hosts = { nn: { roles: ['NameNode'] }, d1: DATANODE, d2: DATANODE, c1: {} };
  return { hosts, conf: { 'hdfs-site.xml': { 'dfs.replication': 2, ...site }, ...files } };
}

function pair(site: object = {}): object {
  return { extends: 'quorate/hdfs-ha-tuned', conf: { 'hdfs-site.xml': site } };
}

/** Fails the run after the steps, and returns a line for each condition outside ZooKeeper. */
async function conditionsAfter(cluster: object, steps: string[], head = ''): Promise<string> {
  const all = [...steps, '{ host: c1, run: "false" }'].map((step) => `  - ${step}`);
  const { failure } = await resultOf([head, 'timeline:', ...all].join('\n'), cluster);
  expect(failure?.message).toContain('false exited');
  const lines = (failure?.conditions ?? [])
    .filter(({ role }) => role !== 'QuorumPeerMain')
    .map(({ role, host, message }) => `${role} on ${host} ${message}`);
  return lines.join('\n');
}

test('a cluster that has recovered has no condition under a workload', async () => {
  const steps = [
    '{ fault: kill, process: JournalNode, host: m3 }',
    '{ fault: kill, process: active NameNode }',
    '{ wait: 15s }',
    '{ heal: daemons }',
    '{ expect: { cluster: redundant }, within: 3m }',
    '{ wait: 15s }',
  ];
  const head =
    'workloads: { writer: { workload: hdfs-ha/append, host: c1, path: /log, every: 1s } }';
  expect(
    await conditionsAfter(
      pair({ 'dfs.ha.tail-edits.period': 5, 'dfs.ha.log-roll.period': 10 }),
      steps,
      head,
    ),
  ).toBe('');
});

test.each([
  [
    {},
    ['{ fault: kill, process: DataNode, host: d1 }'],
    '0 of 1 blocks are reported, and the threshold 1 needs 1 (live DataNodes: 1)',
  ],
  [{}, [], 'although enough blocks are reported: the extension has'],
  [
    { 'dfs.namenode.safemode.min.datanodes': 2 },
    ['{ fault: kill, process: DataNode, host: d2 }'],
    'it has 1 of 2 required live DataNodes',
  ],
  [
    {},
    ['{ fault: disk, host: nn, is: full, free: 50MB }'],
    'bytes free for its edits, and needs 104857600',
  ],
])('safe mode gives its reason: %j %j', async (site, faults, reason) => {
  const cluster = single({ 'dfs.namenode.safemode.threshold-pct': 1, ...site });
  expect(await conditionsAfter(cluster, [PUT, ...faults, RESTART, '{ wait: 15s }'])).toContain(
    reason,
  );
});

test('a dead DataNode leaves blocks missing, and a command waiting', async () => {
  const text = await conditionsAfter(single(FAST_DEATH), [
    PUT,
    '{ host: c1, run: echo b | hdfs dfs -put - /b }',
    '{ fault: kill, process: DataNode, host: d1 }',
    '{ fault: disk, host: d2, is: full }',
    '{ host: c1, terminal: t, run: hdfs dfs -setrep -w 3 /b & }',
    '{ wait: 50s }',
  ]);
  expect(text).toContain('considers 1 of 2 DataNodes dead: d1; timeout: ');
  expect(text).toContain('is missing 1 block of /a: its last replica was on d1');
  expect(text).toContain('1 block of /b: 1 of 3 live; no DataNode is left to take a copy');
  expect(text).toContain('no disk space for a block of 134217728 bytes on 1 of 1 DataNodes: d2');
  expect(text).toContain('is waiting for /b to reach replication 3; a block had 1');
});

test('a decommission is held up, a block is corrupt, and safe mode is manual', async () => {
  const cluster = single({ 'dfs.hosts.exclude': '/etc/out' }, { '/etc/out': '' });
  const text = await conditionsAfter(cluster, [
    PUT,
    `{ host: d1, run: 'echo jello > $(find / -name blk_1073741825); hdfs dfs -cat /a', exit: 1 }`,
    '{ host: nn, run: echo b | hdfs dfs -put - /b; echo d2 > /etc/out; hdfs dfsadmin -refreshNodes }',
    '{ host: nn, run: hdfs dfsadmin -safemode enter }',
    '{ host: c1, terminal: t, run: hdfs dfsadmin -safemode wait & }',
    '{ wait: 35s }',
  ]);
  expect(text).toContain('is decommissioning d2, held up by 1 block of /b: 1 of 2 live; safe mode');
  expect(text).toContain('1 block of /a: it has only corrupt replicas, on d1');
  expect(text).toContain('is in manual safe mode');
  expect(text).toContain('is waiting for a NameNode to leave safe mode');
});

test('a partition leaves files open, and DataNodes without a NameNode', async () => {
  const steps = [
    PUT,
    '{ host: c1, terminal: w, run: sleep 999 | hdfs dfs -appendToFile - /log & }',
    '{ wait: 3s }',
    '{ fault: partition, between: [nn, rest] }',
    '{ host: d2, run: hdfs --daemon stop datanode; hdfs --daemon start datanode }',
    '{ host: nn, terminal: t, run: hdfs dfs -truncate -w 2 /a & }',
    '{ wait: 70s }',
  ];
  const text = await conditionsAfter(single(), steps);
  expect(text).toMatch(/no heartbeat from d1, d2 for .* s; timeout: 630 s = 10 × 3 s .* 2 × 300 s/);
  expect(text).toContain('cannot close /a: its last block awaits recovery on d1');
  expect(text).toContain('is waiting for block recovery to truncate /a to 2 bytes');
  expect(text).toContain('keeps /log open for a writer that has not renewed its lease');
  expect(text).toContain('d1 cannot report to the NameNode at nn:');
  expect(text).toContain('d2 is not registered with the NameNode at nn:');
});

test('a volume is lost, and a SecondaryNameNode has no NameNode', async () => {
  const cluster = single({
    'dfs.datanode.data.dir': '/v1,/v2',
    'dfs.datanode.failed.volumes.tolerated': 1,
    'dfs.namenode.checkpoint.check.period': 5,
  });
  const text = await conditionsAfter(cluster, [
    '{ host: d1, run: hdfs --daemon stop datanode; rm -r /v2; touch /v2; hdfs --daemon start datanode }',
    '{ host: nn, run: hdfs --daemon start secondarynamenode; hdfs --daemon stop namenode }',
    '{ wait: 30s }',
  ]);
  expect(text).toContain('d1 has lost 1 of 2 volumes: /v2');
  expect(text).toContain('failed its last checkpoint attempt: Connection refused');
});

test('a NameNode names the JournalNodes that it lacks, and a ZKFC lacks ZooKeeper', async () => {
  const text = await conditionsAfter(pair(), [
    '{ fault: kill, process: JournalNode, host: m3 }',
    '{ host: c1, run: hdfs dfs -mkdir /a }',
    '{ wait: 15s }',
    '{ fault: pause, process: JournalNode, host: m2 }',
    '{ fault: pause, process: standby NameNode }',
    '{ host: c1, terminal: t, run: hdfs dfs -mkdir /b & }',
    '{ wait: 15s }',
    '{ fault: kill, process: each QuorumPeerMain }',
    '{ wait: 1s }',
  ]);
  expect(text).toMatch(/dropped the JournalNode on m3 .* \(connection closed\); 2 left, 2 needed/);
  expect(text).toContain(
    '2 of 3 JournalNodes, and has 1 (m3: Connection refused; no response from m2); timeout: 20 s',
  );
  expect(text).toContain('for its NameNode to answer a health check; timeout: 45 s');
  expect(text).toContain('has no connection to ZooKeeper');
});

test('a standby that is not allowed to take over can neither roll nor upload', async () => {
  const cluster = pair({
    'dfs.ha.fencing.methods': 'shell(/bin/false)',
    'dfs.ha.tail-edits.period': 2,
    'dfs.ha.log-roll.period': 20,
    'dfs.namenode.checkpoint.period': 30,
  });
  const text = await conditionsAfter(cluster, [
    '{ host: c1, run: hdfs dfsadmin -rollEdits }',
    '{ fault: kill, process: active NameNode }',
    '{ wait: 70s }',
  ]);
  expect(text).toMatch(/failed to fence the NameNode on m\d \(methods: shell\)/);
  expect(text).toContain('considers its NameNode unhealthy: Connection refused');
  expect(text).toContain('to roll its edit log: Connection refused');
  expect(text).toContain('could not upload its checkpoint to the NameNode on m');
});

test('a NameNode has lost a directory, and all its DataNodes', async () => {
  const text = await conditionsAfter(
    single({
      ...FAST_DEATH,
      'dfs.namenode.name.dir': '/n1,/n2',
      'dfs.namenode.resource.du.reserved': 0,
    }),
    [
      '{ host: nn, run: rm -r /n1; hdfs dfsadmin -rollEdits }',
      '{ fault: kill, process: each DataNode }',
      '{ wait: 40s }',
    ],
  );
  expect(text).toContain('has disabled 1 of 2 storage directories after a failed write: /n1');
  expect(text).toContain('it has 0 of 1 required DataNodes in service');
});

test('a replica is corrupt, and a JournalNode lags', async () => {
  const text = await conditionsAfter(pair(), [
    '{ fault: pause, process: JournalNode, host: m3 }',
    '{ host: c1, run: echo hello | hdfs dfs -D dfs.replication=4 -put - /a }',
    `{ host: m4, run: 'echo jello > $(find / -name blk_1073741825); hdfs dfs -cat /a' }`,
    '{ wait: 2s }',
  ]);
  expect(text).toContain('knows of corrupt replicas on m4, in 1 block of /a');
  expect(text).toContain('is waiting for the JournalNode on m3 to acknowledge edits');
});

test('a graceful failover waits for a NameNode that has no JournalNodes', async () => {
  const text = await conditionsAfter(pair(), [
    '{ host: c1, run: hdfs haadmin -failover nn2 nn1 }',
    '{ fault: partition, between: [m2, rest], ports: [8485] }',
    '{ host: c1, terminal: t, run: hdfs haadmin -failover nn1 nn2 & }',
    '{ wait: 6s }',
  ]);
  expect(text).toContain('m1 has ceded, and stays out of the election');
  expect(text).toContain('m2 is waiting for its NameNode to become active');
});

test('a DataNode gives up on a NameNode that has rejected it', async () => {
  const conf = { 'hdfs-site.xml': { 'dfs.hosts': '/etc/in' }, '/etc/in': '' };
  const text = await conditionsAfter({ ...pair(), conf }, [
    '{ host: m1, run: echo m1 m2 m3 > /etc/in; hdfs dfsadmin -refreshNodes }',
    '{ wait: 10s }',
  ]);
  expect(text).toMatch(/m4 has given up on the NameNode on m1: .*not in the include-list/);
});
