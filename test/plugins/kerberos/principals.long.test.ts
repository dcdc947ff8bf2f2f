/** With Kerberos, each side checks the principal of the other against its own files. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const login = (principalKey: string, keytabKey: string, name: string) => ({
  [principalKey]: `${name}/_HOST@LAB`,
  [keytabKey]: `/etc/${name}.keytab`,
});
const loginOf = (daemon: string, name: string) =>
  login(`${daemon}.kerberos.principal`, `${daemon}.keytab.file`, name);

const HDFS = {
  ...loginOf('dfs.namenode', 'nn'),
  ...loginOf('dfs.datanode', 'dn'),
  'dfs.replication': 1,
  'dfs.block.access.token.enable': true,
  'dfs.data.transfer.protection': 'authentication',
  'dfs.http.policy': 'HTTPS_ONLY',
};
const SECURE = { 'hadoop.security.authentication': 'kerberos' };

const pair = {
  plugins: ['journalnode', 'hdfs-ha'],
  hosts: { kdc: { roles: ['KDC'] }, n1: {}, n2: {}, j1: {} },
  conf: {
    workers: 'j1\n',
    'core-site.xml': {
      ...SECURE,
      'fs.defaultFS': 'hdfs://ns',
      'hadoop.security.authorization': true,
    },
    'hdfs-site.xml': {
      ...HDFS,
      ...loginOf('dfs.journalnode', 'jn'),
      'dfs.nameservices': 'ns',
      'dfs.ha.namenodes.ns': 'a,b',
      'dfs.namenode.rpc-address.ns.a': 'n1:9000',
      'dfs.namenode.rpc-address.ns.b': 'n2:9000',
      'dfs.client.failover.proxy.provider.ns':
        'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider',
      'dfs.namenode.shared.edits.dir': 'qjournal://j1:8485/ns',
    },
  },
};

const set = (host: string, file: string, keys: object) => ({ configure: file, host, set: keys });
const restart = (host: string, daemon: string) => ({
  host,
  run: `hdfs --daemon stop ${daemon}; hdfs --daemon start ${daemon}; sleep 5`,
  exit: 'any',
});
const logs = (host: string, log: string, contains: string) => ({
  expect: { log, host, contains },
  within: '3m',
});
const refused = (host: string, run: string, contains: string) => ({
  host,
  run: `! ${run} 2>&1`,
  expect: { contains },
});
const kinit = (host: string, name: string) => ({
  host,
  run: `kinit -kt /etc/${name}.keytab ${name}/${host}`,
});

async function passes(cluster: object, timeline: readonly object[]): Promise<void> {
  (await play({ cluster, timeline }, { executor: 'inline' })).expectPassed();
}

test('tools and daemons of HDFS check the server, and servlets check who asks', () => {
  const NAMENODE = 'dfs.namenode.kerberos.principal';
  const other = `-D${NAMENODE}=other/_HOST@LAB`;
  return passes(pair, [
    kinit('n1', 'nn'),
    kinit('j1', 'dn'),
    // The pattern of the NameNodes' principal is `*` by default, but not for the protocol of failovers.
    { host: 'n1', run: `hdfs dfs ${other} -mkdir /a && hdfs haadmin -getServiceState a` },
    refused('n1', `hdfs dfs -D${NAMENODE}.pattern=x* -ls /`, "doesn't match the pattern: x*"),
    refused('n1', `hdfs haadmin ${other} -getServiceState a`, 'nn/n1@LAB, expecting: other/n1@LAB'),
    { host: 'n1', run: 'hdfs dfsadmin -fetchImage /tmp' },
    refused('j1', 'hdfs dfsadmin -fetchImage /tmp', 'administrators may access this servlet'),
    {
      host: 'j1',
      run: "curl -s -I 'n1:9870/imagetransfer?getimage=1&txid=latest'",
      expect: { contains: '401' },
    },
    { host: 'n1', run: 'hdfs dfsadmin -rollEdits' },
    restart('n2', 'namenode'),
    { expect: { role: 'NameNode', host: 'n2', is: 'standby' } },
    set('n2', 'hdfs-site.xml', { 'dfs.journalnode.kerberos.principal': 'other/_HOST@LAB' }),
    restart('n2', 'namenode'),
    logs(
      'n2',
      'NameNode',
      'Server has invalid Kerberos principal: jn/j1@LAB, expecting: other/j1@LAB',
    ),
  ]);
});

test.each([
  [true, 'this service is only accessible by other/n2@LAB'],
  [false, 'Only Namenode and another JournalNode may access this servlet'],
])('a JournalNode refuses a NameNode that it does not know; authorization: %s', (isOn, why) =>
  passes(pair, [
    kinit('n1', 'nn'),
    { host: 'n1', run: 'hdfs dfs -mkdir /a; hdfs dfsadmin -rollEdits' },
    set('j1', 'core-site.xml', { 'hadoop.security.authorization': isOn }),
    set('j1', 'hdfs-site.xml', { 'dfs.namenode.kerberos.principal': 'other/_HOST@LAB' }),
    restart('j1', 'journalnode'),
    restart('n2', 'namenode'),
    logs('n2', 'NameNode', why),
  ]),
);

test('clients of YARN and HBase need the principals of the servers', () => {
  const roles = ['QuorumPeerMain', 'NameNode', 'DataNode', 'ResourceManager', 'NodeManager'];
  const yarnLogin = (daemon: string) =>
    login(`yarn.${daemon}.principal`, `yarn.${daemon}.keytab`, daemon);
  const cluster = {
    plugins: ['zookeeper', 'hdfs-ha', 'yarn-ha', 'hbase'],
    hosts: { kdc: { roles: ['KDC'] }, m1: { roles: [...roles, 'HMaster', 'HRegionServer'] } },
    conf: {
      workers: 'm1\n',
      regionservers: 'm1\n',
      'core-site.xml': { ...SECURE, 'fs.defaultFS': 'hdfs://m1:9000' },
      'hdfs-site.xml': HDFS,
      'yarn-site.xml': {
        ...yarnLogin('resourcemanager'),
        ...yarnLogin('nodemanager'),
        'yarn.resourcemanager.hostname': 'm1',
      },
      'hbase-site.xml': {
        ...loginOf('hbase.master', 'hbase'),
        ...loginOf('hbase.regionserver', 'hbase'),
        'hbase.security.authentication': 'kerberos',
        'hbase.cluster.distributed': true,
        'hbase.rootdir': 'hdfs://m1:9000/hbase',
        'hbase.zookeeper.quorum': 'm1',
        'hbase.client.retries.number': 1,
      },
    },
  };
  const status = 'echo status | hbase shell -n';
  return passes(cluster, [
    kinit('m1', 'hbase'),
    { host: 'm1', run: `yarn node -list && ${status}` },
    set('m1', 'yarn-site.xml', { 'yarn.resourcemanager.principal': 'other/_HOST@LAB' }),
    refused('m1', 'yarn rmadmin -refreshQueues', 'expecting: other/m1@LAB'),
    set('m1', 'hbase-site.xml', { 'hbase.master.kerberos.principal': 'other/_HOST@LAB' }),
    refused('m1', status, 'Server not found in Kerberos database'),
  ]);
});

test("a RegionServer that HBase's master cannot authenticate to gets a note", async () => {
  const roles = ['QuorumPeerMain', 'NameNode', 'DataNode', 'HMaster', 'HRegionServer'];
  const cluster = {
    hosts: { kdc: { roles: ['KDC'] }, m1: { roles } },
    conf: {
      'core-site.xml': SECURE,
      'hdfs-site.xml': HDFS,
      'hbase-site.xml': {
        ...loginOf('hbase.master', 'hbase'),
        ...loginOf('hbase.regionserver', 'hbase'),
        'hbase.security.authentication': 'kerberos',
      },
    },
  };
  const timeline = [
    { fault: 'kill', process: 'HRegionServer' },
    { host: 'm1', run: 'hbase-daemon.sh stop master; hbase-daemon.sh start regionserver; sleep 9' },
    set('m1', 'hbase-site.xml', { 'hbase.regionserver.kerberos.principal': 'other/_HOST@LAB' }),
    { host: 'm1', run: 'hbase-daemon.sh start master; sleep 150' },
  ];

  const run = await play({ cluster, timeline }, { executor: 'inline' });
  run.expectPassed();
  expect(run.result.caveats?.map(({ name }) => name)).toContain(
    "the master's reaction to a SASL error",
  );
});
