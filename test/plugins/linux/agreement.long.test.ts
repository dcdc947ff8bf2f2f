/** Cases in which a check once disagreed with the command that an operator would type. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const SERVING = { expect: { cluster: 'serving' } };
const UPLOAD = { host: 'c1', run: 'hdfs dfs -put /etc/hosts /a' };
const HDFS = { hosts: { m1: { roles: ['NameNode'] }, w1: { roles: ['DataNode'] }, c1: {} } };

test.each([true, false])(
  'without an active master, nobody can tell whether a worker has `ready: %s`',
  async (ready) => {
    const timeline = [
      { fault: 'kill', process: 'NameNode' },
      { expect: { role: 'DataNode', host: 'w1', is: 'serving', ready } },
    ];
    const { failure } = await play({ cluster: HDFS, timeline });
    expect(failure?.actual).toBe('DataNode on w1 is serving (no NameNode leads)');
  },
);

test('a DataNode stays ready during a failover, since the standby counts it', async () => {
  const timeline = [
    { fault: 'kill', process: 'active NameNode' },
    { expect: { role: 'DataNode', host: 'm3', is: 'serving', ready: true }, for: '20s' },
  ];
  (await play({ cluster: 'quorate/hdfs-ha-tuned', timeline })).expectPassed();
});

test('a decommissioned NodeManager that is started again counts unless it is refused', async () => {
  const cluster = {
    hosts: { rm: { roles: ['ResourceManager'] }, 'w[1:2]': { roles: ['NodeManager'] } },
    conf: { 'yarn-site.xml': { 'yarn.resourcemanager.nodes.exclude-path': '/out' }, '/out': '' },
  };
  const wrongPort = { 'yarn.resourcemanager.resource-tracker.address': 'rm:9999' };
  const timeline = [
    { host: 'rm', run: 'echo w1 > /out; yarn rmadmin -refreshNodes' },
    { wait: '20s' },
    { heal: 'daemons' },
    { expect: { cluster: 'whole' }, within: '1m' },
    { wait: '40s' },
    { configure: 'yarn-site.xml', host: 'w1', set: wrongPort },
    { host: 'w1', run: 'yarn --daemon start nodemanager' },
    { expect: { not: { cluster: 'whole' } }, within: '20s', for: '1m' },
  ];
  (await play({ cluster, timeline }, { strict: true })).expectPassed();
});

test.each([
  [
    'is decommissioned from one',
    [
      { host: 'n1', run: 'echo w2 > /out; hdfs dfsadmin -fs hdfs://n1:8020 -refreshNodes' },
      { wait: '40s' },
      { fault: 'kill', process: 'DataNode', host: 'w2' },
    ],
  ],
  [
    'is taken back by one',
    [
      ...['n1', 'n2'].map((host) => ({
        host,
        run: `echo w2 > /out; hdfs dfsadmin -fs hdfs://${host}:8020 -refreshNodes`,
      })),
      { wait: '40s' },
      { fault: 'kill', process: 'DataNode', host: 'w2' },
      { fault: 'restart', process: 'NameNode', host: 'n2' },
      { wait: '10s' },
      { host: 'n2', run: ': > /out; hdfs dfsadmin -fs hdfs://n2:8020 -refreshNodes' },
      { host: 'w2', run: 'hdfs --daemon start datanode; sleep 10; pkill -9 java' },
    ],
  ],
  [
    'no longer reports to one',
    [
      { configure: 'hdfs-site.xml', host: 'w2', set: { 'dfs.internal.nameservices': 'a' } },
      { fault: 'restart', process: 'DataNode', host: 'w2' },
    ],
  ],
])('a DataNode that %s of two nameservices is missing from the other', async (_, steps) => {
  const site = {
    'dfs.nameservices': 'a,b',
    'dfs.namenode.rpc-address.a': 'n1:8020',
    'dfs.namenode.rpc-address.b': 'n2:8020',
    'dfs.hosts.exclude': '/out',
    'dfs.namenode.heartbeat.recheck-interval': 1_000,
  };
  const cluster = {
    hosts: { 'n[1:2]': { roles: ['NameNode'] }, 'w[1:2]': { roles: ['DataNode'] } },
    conf: {
      'hdfs-site.xml': site,
      'core-site.xml': { 'fs.defaultFS': 'hdfs://n1:8020' },
      '/out': '',
    },
  };
  const report = 'hdfs dfsadmin -fs hdfs://n2:8020 -report';
  const timeline = [
    ...steps,
    {
      host: 'n2',
      run: report,
      expect: { contains: 'Dead datanodes (1)' },
      within: '2m',
      every: '10s',
    },
    { expect: { not: { cluster: 'whole' } } },
  ];
  (await play({ cluster, timeline })).expectPassed();
});

test('a NameNode that restarts without an exclude file takes its DataNodes back', async () => {
  const cluster = {
    ...HDFS,
    conf: { 'hdfs-site.xml': { 'dfs.hosts.exclude': '/out' }, '/out': '' },
  };
  const timeline = [
    { host: 'm1', run: 'echo w1 > /out; hdfs dfsadmin -refreshNodes' },
    { expect: { datanode: 'w1', is: 'decommissioned' }, within: '1m' },
    { configure: 'hdfs-site.xml', host: 'm1', set: { 'dfs.hosts.exclude': '' } },
    { fault: 'restart', process: 'NameNode' },
    { fault: 'kill', process: 'DataNode' },
    { wait: '20s' },
    { expect: { not: { cluster: 'whole' } } },
  ];
  (await play({ cluster, timeline })).expectPassed();
});

test('a host that is cut off from the other servers still serves, if its clients need no other', async () => {
  const cluster = {
    hosts: { ...HDFS.hosts, m1: { roles: ['QuorumPeerMain', 'NameNode', 'DataNode'] } },
    conf: { 'hdfs-site.xml': { 'dfs.replication': 1 } },
  };
  const timeline = [
    { fault: 'partition', between: ['m1', 'w1'] },
    { expect: { datanode: 'w1', is: 'dead' }, within: '11m' },
    UPLOAD,
    SERVING,
    { fault: 'partition', between: ['m1', 'c1'] },
    { expect: { not: { cluster: 'serving' } } },
  ];
  (await play({ cluster, timeline })).expectPassed();
});

test('a DataNode serves before a heartbeat has told it which NameNode is active', async () => {
  const cluster = {
    extends: 'quorate/hdfs-ha-tuned',
    conf: { 'hdfs-site.xml': { 'dfs.heartbeat.interval': 60 } },
  };
  const timeline = [
    { fault: 'kill', process: 'each DFSZKFailoverController' },
    { fault: 'restart', process: 'each NameNode' },
    { fault: 'restart', process: 'each DataNode' },
    { wait: '5s' },
    { heal: 'daemons' },
    { expect: { count: 'active NameNode', is: 1 }, within: '30s' },
    SERVING,
    UPLOAD,
    { expect: { count: 'registered DataNode', is: 4 } },
  ];
  (await play({ cluster, timeline })).expectPassed();
});

test('a cluster is not whole, nor is the deposed one ready, while two NameNodes are active', async () => {
  const cluster = {
    hosts: {
      'n[1:2]': { roles: ['NameNode', 'DFSZKFailoverController'] },
      w1: { roles: ['QuorumPeerMain', 'JournalNode', 'DataNode'] },
      c1: {},
    },
    conf: { 'hdfs-site.xml': { 'dfs.ha.fencing.methods': 'shell(true)' } },
  };
  const timeline = [
    { let: { old: 'active NameNode' } },
    { fault: 'partition', between: ['old', 'rest'] },
    { expect: { role: 'NameNode', host: ['n1', 'n2'], is: 'active' }, within: '2m' },
    { wait: '5s' },
    { expect: { role: 'NameNode', host: 'old', is: 'active', ready: false } },
    { expect: { cluster: 'whole' } },
  ];
  const { failure } = await play({ cluster, timeline });
  expect(failure?.actual).toBe('NameNode leads on n1 and on n2');
});

test('a ZooKeeper leader that wakes up in an old epoch is not ready', async () => {
  const role = 'QuorumPeerMain';
  const timeline = [
    { let: { old: `leader ${role}` } },
    { fault: 'pause', process: role, host: 'old' },
    { expect: { count: `leader ${role}`, except: 'old', is: 1 }, within: '30s' },
    {
      never: { role, host: 'old', is: 'leader', ready: true },
      steps: [{ heal: 'all' }, { wait: '5s' }],
    },
  ];
  (await play({ cluster: 'quorate/zookeeper', timeline })).expectPassed();
});

test.each(['m1', 'm2'])(
  'a DataNode that only %s excludes is decommissioned just while that NameNode is active',
  async (excluder) => {
    const hdfsSite = {
      'dfs.hosts.exclude': '/root/exclude',
      'dfs.namenode.heartbeat.recheck-interval': 1_000,
    };
    const conf = { 'hdfs-site.xml': hdfsSite, '/root/exclude': '' };
    const cluster = { extends: 'quorate/hdfs-ha-tuned', conf };
    const [own, other] = excluder === 'm1' ? ['nn1', 'nn2'] : ['nn2', 'nn1'];
    const timeline = [
      { host: 'c1', run: `hdfs haadmin -failover ${other} ${own}` },
      { host: excluder, run: 'echo m4 > /root/exclude' },
      { fault: 'kill', process: 'DataNode', host: 'm4' },
      { expect: { datanode: 'm4', is: 'dead' }, within: '1m' },
      { wait: '5s' },
      { host: 'c1', run: 'hdfs dfsadmin -refreshNodes' },
      { expect: [{ datanode: 'm4', is: 'decommissioned' }, { cluster: 'whole' }], within: '1m' },
      { host: 'c1', run: `hdfs haadmin -failover ${own} ${other}` },
      { wait: '10s' },
      { expect: [{ datanode: 'm4', is: 'in-service' }, { not: { cluster: 'whole' } }] },
    ];
    (await play({ cluster, timeline })).expectPassed();
  },
);
