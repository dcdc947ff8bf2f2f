/** `cluster: redundant` waits for what `cluster: whole` does not. */

import { expect, test } from 'vitest';
import { definePlugin } from '../../../../core/plugin/index.ts';
import { play } from '../../../support/play.ts';

const redundant = { cluster: 'redundant' };
const gate = { expect: redundant, within: '5m' };
const onlyWhole = { expect: [{ cluster: 'whole' }, { not: redundant }], within: '1m' };

test('JournalNodes and the standby restart behind the gate, and no NameNode aborts', async () => {
  const restart = (process: string, host: string) => [
    { fault: 'restart', process, host },
    onlyWhole,
    gate,
  ];
  const run = await play({
    cluster: 'quorate/hdfs-ha-tuned',
    never: { event: 'hdfs-ha/aborted' },
    timeline: [
      gate,
      {
        always: redundant,
        steps: [{ host: 'c1', run: 'hdfs dfs -put /etc/hosts /; hdfs dfsadmin -rollEdits' }],
      },
      ...['m1', 'm2', 'm3'].flatMap((host) => restart('JournalNode', host)),
      { host: 'c1', run: 'hdfs dfs -mkdir /a' },
      { host: 'c1', run: 'hdfs dfsadmin -fs hdfs://m2:8020 -safemode enter' },
      onlyWhole,
    ],
  });
  run.expectPassed();
});

test('it waits for block reports and for as many replicas as can exist', async () => {
  const run = await play({
    cluster: {
      hosts: { m1: { roles: ['NameNode'] }, 'w[1:2]': { roles: ['DataNode'] } },
    },
    timeline: [
      { host: 'm1', run: 'hdfs dfs -D dfs.replication=1 -put /etc/hosts /a' },
      { host: 'm1', run: 'hdfs dfs -setrep 10 /a' },
      onlyWhole,
      gate,
      { expect: { hdfs: '/a', 'live-replicas': 2 } },
      { configure: 'hdfs-site.xml', host: 'w1', set: { 'dfs.blockreport.initialDelay': 200 } },
      { fault: 'restart', process: 'DataNode', host: 'w1' },
      { ...onlyWhole, for: '1s' },
      gate,
    ],
  });
  run.expectPassed();
});

test('it waits for regions to open and for NodeManagers to register again', async () => {
  const m1 = { roles: ['QuorumPeerMain', 'NameNode', 'DataNode', 'HMaster', 'ResourceManager'] };
  const run = await play({
    cluster: { hosts: { m1, w1: { roles: ['DataNode', 'HRegionServer', 'NodeManager'] } } },
    timeline: ['HRegionServer', 'ResourceManager'].flatMap((process) => [
      gate,
      { fault: 'restart', process },
      onlyWhole,
      gate,
    ]),
  });
  run.expectPassed();
});

test.each([
  [{ fault: 'partition', between: ['m1', 'rest'] }, 'the link from m'],
  [{ fault: 'disk', is: 'hung', host: 'm1' }, 'a disk of m1 has a fault'],
  [{ fault: 'unresolvable', host: 'm1' }, 'the name m1 does not resolve'],
])('it does not hold during %j, which no daemon has noticed yet', async (fault, saw) => {
  const clientCut = { fault: 'partition', between: ['c1', 'rest'] };
  const run = await play({
    cluster: 'quorate/zookeeper',
    timeline: [clientCut, { expect: redundant }, fault, { expect: redundant }],
  });
  expect(run.expectFailed().actual).toContain(saw);
});

test('a voter that is in zoo.cfg but on no host is missed', async () => {
  const add = 'echo server.4=c1:2888:3888 >> $ZK_HOME/conf/zoo.cfg; zkServer.sh restart';
  const run = await play({
    cluster: 'quorate/zookeeper',
    timeline: [{ host: ['m1', 'm2', 'm3'], run: add }, gate],
  });
  expect(run.expectFailed().actual).toContain('the voter on c1 is not in sync');
});

test('an observer is no standby', async () => {
  const observe = 'yes | hdfs haadmin -transitionToObserver --forcemanual nn2';
  const run = await play({
    cluster: 'quorate/hdfs-ha-tuned',
    timeline: [{ host: 'c1', run: observe }, { expect: redundant }],
  });
  expect(run.expectFailed().actual).toContain('no NameNode on m1, m2 is a standby');
});

test('a stale replica blocks replication until the block report that the failure suggests', async () => {
  const cluster = { hosts: { m1: { roles: ['NameNode'] }, 'w[1:3]': { roles: ['DataNode'] } } };
  const stuck = [
    {
      host: 'm1',
      run: '(seq 20000; sleep 60) | timeout -s KILL 10 hdfs dfs -put -d - /a',
      exit: 'any',
    },
    { fault: 'restart', process: 'DataNode', host: 'w1' },
    gate,
    { host: 'm1', run: 'hdfs debug recoverLease -path /a -retries 5' },
  ];
  const run = await play({ cluster, timeline: [...stuck, gate] });
  expect(run.expectFailed().actual).toContain('hdfs dfsadmin -triggerBlockReport');
  const report = { host: 'm1', run: 'hdfs dfsadmin -triggerBlockReport w1:9867' };
  (
    await play({ cluster, timeline: [...stuck, report, { ...gate, within: '11m' }] })
  ).expectPassed();
});

test('the recipes keep their state in ZooKeeper, so they need only be whole', async () => {
  const hosts = { m1: { roles: ['QuorumPeerMain', 'master-candidate'] } };
  (await play({ cluster: { plugins: ['recipes'], hosts }, timeline: [gate] })).expectPassed();
});

test('it is unknown for a plugin that declares no part', async () => {
  const store = definePlugin({
    name: 'store',
    summary: 'A daemon that does nothing',
    roles: { Store: { summary: 'idles', states: [], main: (sys) => sys.forever() } },
  });
  const cluster = { plugins: ['store'], hosts: { m1: { roles: ['Store'] } } };
  const timeline = [{ expect: { any: [redundant, { not: redundant }] } }];
  const run = await play({ cluster, timeline }, { plugins: [store] });
  expect(run.expectFailed().actual).toMatch(/does not declare `redundancy`.*`cluster: whole`/);
});

test.each([
  [['QuorumPeerMain'], 'QuorumPeerMain'],
  [['NameNode', 'JournalNode', 'DataNode'], 'JournalNode'],
])('a quorum of two has no spare: %j', async (roles, role) => {
  const run = await play({
    cluster: { hosts: { 'm[1:2]': { roles } } },
    timeline: [{ expect: redundant, within: '10s' }],
  });
  expect(run.expectFailed().actual).toContain(
    `no quorum without the ${role} on m1: there are too few voters to be redundant, even with all running (a quorum needs 2 of 2 votes)`,
  );
});

test('a JournalNode that answers late is not in sync', async () => {
  const run = await play({
    cluster: 'quorate/hdfs-ha-tuned',
    timeline: [
      { fault: 'delay', by: '3s', between: ['m1', 'm3'], ports: [8485] },
      { host: 'c1', run: 'hdfs dfs -mkdir /a' },
      { expect: redundant, for: '5s' },
    ],
  });
  expect(run.expectFailed().actual).toContain('m3:8485 lags behind the NameNode');
});

const closed = { expect: { not: redundant }, within: '5s', for: '10s' };
const dataNodes = { m1: { roles: ['NameNode'] }, 'w[1:3]': { roles: ['DataNode'] } };

test('it needs two replicas and two DataNodes that are not in maintenance', async () => {
  const hostList = (...away: string[]) =>
    JSON.stringify(
      ['w1', 'w2', 'w3'].map((hostName) => ({
        hostName,
        adminState: away.includes(hostName) ? 'IN_MAINTENANCE' : 'NORMAL',
      })),
    );
  const maintain = (...away: string[]) => [
    { write: '/root/hosts.json', host: 'm1', content: hostList(...away) },
    { host: 'm1', run: 'hdfs dfsadmin -refreshNodes' },
  ];
  const conf = {
    'hdfs-site.xml': {
      'dfs.hosts': '/root/hosts.json',
      'dfs.namenode.hosts.provider.classname':
        'org.apache.hadoop.hdfs.server.blockmanagement.CombinedHostFileManager',
    },
    '/root/hosts.json': `${hostList()}\n`,
  };
  const timeline = [
    ...maintain('w1', 'w2'),
    closed,
    ...maintain(),
    { host: 'w1', run: 'hdfs dfs -put /etc/hosts /three' },
    ...maintain('w1'),
    gate,
    ...maintain(),
    { host: 'w1', run: 'hdfs dfs -D dfs.replication=2 -put /etc/hosts /two' },
    ...maintain('w1'),
    { expect: redundant, within: '40s' },
  ];
  const { actual, step } = (
    await play({ cluster: { hosts: dataNodes, conf }, timeline })
  ).expectFailed();
  expect(actual).toContain('while w1 is in maintenance');
  expect(step).toBe(String(timeline.length));
});

test.each([
  ['/log', 2, 'the open file /log has no spare replica'],
  ['/log', 3, undefined],
  ['/WALs/log', 2, undefined],
])('after a restart below the open file %s with %i replicas, it sees: %s', async (path, n, saw) => {
  const put = `hdfs dfs -D dfs.replication=${n} -put -d - ${path}`;
  const run = await play({
    cluster: { hosts: dataNodes },
    timeline: [
      { host: 'w1', run: 'hdfs dfs -mkdir /WALs' },
      { host: 'w1', run: `(seq 20000; sleep 20) | timeout -s KILL 10 ${put}`, exit: 'any' },
      { fault: 'restart', process: 'DataNode', host: 'w1' },
      { ...gate, within: '15s' },
    ],
  });
  if (saw) expect(run.expectFailed().actual).toContain(saw);
  else run.expectPassed();
});

test('a standby must find its JournalNodes', async () => {
  const edits = { 'dfs.namenode.shared.edits.dir': 'qjournal://m1:8458;m2:8458;m3:8485/main' };
  const run = await play({
    cluster: 'quorate/hdfs-ha-tuned',
    let: { spare: 'standby NameNode' },
    timeline: [
      { configure: 'hdfs-site.xml', host: 'spare', set: edits },
      { fault: 'restart', process: 'NameNode', host: 'spare' },
      { ...gate, within: '1m' },
    ],
  });
  expect(run.expectFailed().actual).toContain('cannot find its journal at m1:8458, m2:8458');
});

test('a drained RegionServer is no spare until it has restarted', async () => {
  const m1 = { roles: ['QuorumPeerMain', 'NameNode', 'DataNode', 'HMaster'] };
  const run = await play({
    cluster: { hosts: { m1, 'r[1:2]': { roles: ['DataNode', 'HRegionServer'] } } },
    timeline: [
      gate,
      { host: 'm1', run: `echo "decommission_regionservers 'r1', true" | hbase shell -n` },
      closed,
      { fault: 'restart', process: 'HRegionServer', host: 'r1' },
      gate,
    ],
  });
  run.expectPassed();
});

const PUT_SINGLE = 'hdfs dfs -mkdir /job; hdfs dfs -D dfs.replication=1 -put /etc/hosts /job/out';

function playAfter(run: string, ...steps: readonly object[]) {
  return play({ cluster: { hosts: dataNodes }, timeline: [{ host: 'm1', run }, ...steps] });
}

test.each([
  [PUT_SINGLE, undefined, '/job/out'],
  [PUT_SINGLE, ['/jo', '/job/out/x'], '/job/out'],
  [`${PUT_SINGLE}; hdfs dfs -mv /job/out /kept`, ['/job'], '/kept'],
  ['hdfs dfs -put /etc/hosts /a; hdfs dfs -setrep 1 /a', undefined, '/a'],
])('it names the file with one copy after `%s`, except for %j', async (run, except, path) => {
  const played = await playAfter(run, { expect: { ...redundant, ...(except && { except }) } });
  expect(played.expectFailed().actual).toContain(`only one replica of ${path}.`);
});

test('a file on the only DataNode has one copy', async () => {
  const run = await play({
    cluster: { hosts: { m1: { roles: ['NameNode', 'DataNode'] } } },
    timeline: [gate, { host: 'm1', run: PUT_SINGLE }, { expect: redundant }],
  });
  expect(run.expectFailed().actual).toContain('only one replica of /job/out.');
});

test('a file with one copy counts until it is excepted, replicated or deleted', async () => {
  const run = await playAfter(
    PUT_SINGLE,
    closed,
    ...['/job/out', '/job', '/job/', '/'].map((path) => ({
      expect: { ...redundant, except: [path] },
    })),
    { host: 'm1', run: 'hdfs dfs -setrep 2 /job/out' },
    gate,
    { host: 'm1', run: 'hdfs dfs -setrep 1 /job/out' },
    closed,
    { host: 'm1', run: 'hdfs dfs -rm /job/out' },
    gate,
  );
  run.expectPassed();
});

test.each([
  ['an empty file', 'hdfs dfs -D dfs.replication=1 -touchz /a'],
  [
    'an erasure-coded file',
    'hdfs ec -enablePolicy -policy XOR-2-1-1024k; hdfs ec -setPolicy -path / -policy XOR-2-1-1024k; hdfs dfs -put /etc/hosts /a',
  ],
])('%s is no single copy', async (_, run) => {
  (await playAfter(run, gate)).expectPassed();
});

test('`except` is rejected for the other words', async () => {
  const run = playAfter('true', { expect: { cluster: 'whole', except: ['/job'] } });
  await expect(run).rejects.toThrow('applies only to `cluster: redundant`');
});
