/** Cases in which a check once disagreed with the command that an operator would type. */

import { expect, test } from 'vitest';
import { play } from '../../../features/test-api/index.ts';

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
    extends: 'quorate/hdfs-ha',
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
    const cluster = { extends: 'quorate/hdfs-ha', conf };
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
