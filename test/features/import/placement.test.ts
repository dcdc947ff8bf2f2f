/** Cluster files that somebody wrote: where their daemons run, and what is said if one cannot. */

import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { haKeys } from './support.ts';

async function loaded(cluster: object) {
  const texts = new Map([['cluster.yaml', stringify(cluster)]]);
  const { clusters, problems, warnings } = await loadScenarios(['cluster.yaml'], { texts });
  expect(problems).toEqual([]);
  return {
    on: (role: string) =>
      clusters[0]!.hosts.filter(({ roles }) => roles.includes(role)).map(({ name }) => name),
    warnings: warnings.map(({ code, message }) => `${code}: ${message}`).join('\n'),
  };
}

const hosts = { a: { roles: ['QuorumPeerMain'] }, b: {}, c: {} };
const HDFS = { 'core-site.xml': { 'fs.defaultFS': 'hdfs://a' }, workers: 'b c\n' };

test('`backup-masters` places masters and implies a first one, and without any master there is a warning', async () => {
  const conf = { ...HDFS, regionservers: 'b c\n' };
  const withBackup = await loaded({
    plugins: ['hbase'],
    hosts,
    conf: { ...conf, 'backup-masters': 'c\n' },
  });
  expect([withBackup.on('HMaster'), withBackup.on('HRegionServer')]).toEqual([
    ['a', 'c'],
    ['b', 'c'],
  ]);
  expect(withBackup.warnings).toContain('cluster/role-assumed');
  const named = await loaded({
    plugins: ['hbase'],
    hosts: { ...hosts, c: { roles: ['HMaster'] } },
    conf: { ...conf, 'backup-masters': 'c\n' },
  });
  expect(named.on('HMaster')).toEqual(['c']);
  expect((await loaded({ plugins: ['hbase'], hosts, conf })).warnings).toContain('hbase/no-master');
});

test('two server lines get a warning if they share a host and a port', async () => {
  const warningsWith = async (third: string) => {
    const lines = { 'server.1': 'a:2888:3888', 'server.2': 'b:2888:3888', 'server.3': third };
    const cluster = { plugins: ['zookeeper'], hosts: ['a', 'b'], conf: { 'zoo.cfg': lines } };
    return (await loaded(cluster)).warnings;
  };
  expect(await warningsWith('192.168.0.3:2888:3888')).toContain('zookeeper/address-twice');
  expect(await warningsWith('b:2889:3889')).not.toContain('zookeeper/address-twice');
});

test('workers without their ResourceManager or NameNode get a warning', async () => {
  const conf = {
    'core-site.xml': { 'fs.defaultFS': 'hdfs://z' },
    'yarn-site.xml': { 'yarn.resourcemanager.address': 'z:8032' },
    workers: 'b\n',
  };
  const { warnings } = await loaded({ plugins: ['yarn-ha'], hosts, conf });
  expect(warnings).toContain('yarn-ha/no-manager');
  expect(warnings).toContain('hdfs-ha/no-datanode');
  const withHdfs = await loaded({
    plugins: ['yarn-ha'],
    hosts,
    conf: { ...conf, 'hdfs-site.xml': {} },
  });
  expect(withHdfs.warnings).toContain('hdfs-ha/no-namenode');
});

test('an ensemble without a port for clients gets a warning', async () => {
  const conf = {
    'zoo.cfg':
      'dataDir=/zk\ninitLimit=5\nsyncLimit=2\nserver.1=a:2888:3888\nserver.2=b:2888:3888\n',
  };
  expect((await loaded({ hosts: ['a', 'b'], conf })).warnings).toContain(
    'zookeeper/no-client-port',
  );
});

test('a root folder of HBase on one of two NameNodes gets a warning', async () => {
  const { core, hdfs } = haKeys('a', 'b', 'c');
  const conf = {
    'core-site.xml': core,
    'hdfs-site.xml': hdfs,
    'backup-masters': 'c\n',
    'hbase-site.xml': { 'hbase.rootdir': 'hdfs://b:8020/h' },
  };
  expect((await loaded({ plugins: ['hbase'], hosts, conf })).warnings).toContain(
    'hbase/root-on-namenode',
  );
});

test('`daemons` overrules the files', async () => {
  const { on } = await loaded({
    plugins: ['hdfs-ha'],
    hosts: { ...hosts, b: { daemons: [] }, d: { daemons: 'DataNode' } },
    conf: HDFS,
  });
  expect(on('DataNode')).toEqual(['c', 'd']);
});

test('a port that two daemons of a host need is named', async () => {
  const conf = {
    ...HDFS,
    'yarn-site.xml': {
      'yarn.resourcemanager.hostname': 'a',
      'yarn.resourcemanager.admin.address': 'a:8020',
    },
  };
  const { warnings } = await loaded({ plugins: ['yarn-ha'], hosts, conf });
  expect(warnings).toContain('NameNode and ResourceManager both need port 8020');
});

test('a server does not get its quorum port for clients too, and finds `myid` behind any spelling', async () => {
  const zoo = (more: object) => ({
    hosts: ['a', 'b'],
    conf: { 'zoo.cfg': { 'server.1': 'a:2888:3888', 'server.2': 'b:2888:3888', ...more } },
  });
  expect((await loaded(zoo({ clientPort: 3888 }))).warnings).toContain(
    'two listeners of QuorumPeerMain both need port 3888',
  );
  expect((await loaded(zoo({ dataDir: 'zk//data/' }))).warnings).toBe('');
});
