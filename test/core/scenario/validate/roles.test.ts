/** Clusters by name and by roles, and the warnings for a cluster that is not the one that was meant. */

import { describe, expect, test } from 'vitest';
import type { PluginDefinition } from '../../../../core/plugin/declarations/define.ts';
import { IMPORT_SOURCE } from '../../../../core/plugin/loading/loader.ts';
import { BUILT_IN_ROLES } from '../../../../core/plugin/loading/reserved.ts';
import { t } from '../../../../core/plugin/values/types.ts';
import type { LoadedCluster } from '../../../../core/scenario/cluster-loader.ts';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import { CLUSTER_NAMES } from '../../../../core/scenario/named-clusters.ts';
import { byRoles, load } from './by-roles.ts';

describe('named clusters', () => {
  test.each(CLUSTER_NAMES)(
    'the named cluster %s has no warnings, and has a client host without daemons',
    async (name) => {
      const { problems, warnings, clusters } = await loadScenarios([name]);
      expect([...problems, ...warnings]).toEqual([]);
      expect(clusters[0]!.hosts.at(-1)).toMatchObject({ name: 'c1', roles: [] });
    },
  );

  test('a named cluster accepts extra hosts as clients, and extra daemons by role', async () => {
    const { told, hostsOf, file } = await load(
      'extends: quorate/hbase\nhosts: { c2: {}, w: { roles: [DataNode] } }',
    );
    expect(told).toEqual([]);
    expect(hostsOf('QuorumPeerMain')).toEqual(['m1', 'm2', 'm3']);
    expect(hostsOf('DataNode')).toEqual(['m1', 'm2', 'm3', 'm4', 'w']);
    expect(file('hbase-site.xml', 'c2').keys['hbase.rootdir']).toBe('hdfs://main/hbase');
  });

  test.each(['quorate/hdfs', 'hdfs-ha'])('a named cluster is suggested for %s', async (name) => {
    const { problems } = await load(`cluster: ${name}\ntimeline: []`);
    expect(problems.map(({ hint }) => hint)).toEqual(['did you mean `quorate/hdfs-ha`?']);
  });

  test('`quorate/full-stack` loads every role that a cluster may name without its plugin', async () => {
    const { registries } = await loadScenarios(['quorate/full-stack']);
    const known = [...[...registries.values()][0]!.roles.keys()];
    expect(known).toEqual(expect.arrayContaining(Object.values(BUILT_IN_ROLES).flat()));
  });
});

describe('clusters defined by roles', () => {
  test('each worker role runs only where it is listed, although HDFS and YARN share `workers`', async () => {
    const { told, hostsOf, file } = await load(
      `${byRoles('NameNode, ResourceManager', 'DataNode', 'NodeManager')}conf: { yarn-site.xml: { yarn.scheduler.minimum-allocation-mb: 512 } }`,
    );
    expect(told).toEqual([]);
    expect([hostsOf('DataNode'), hostsOf('NodeManager')]).toEqual([['h2'], ['h3']]);
    expect(file('workers').text).toBe('h2\nh3\n');
    expect(file('hdfs-site.xml').keys['dfs.replication']).toBe('1');
  });

  test('`conf` overrides generated properties, also as a file, under an old name, or for one host', async () => {
    const site = (key: string, value: string) =>
      `<property><name>${key}</name><value>${value}</value></property>`;
    const { problems, file, loaded } = await load(
      `extends: quorate/hbase
hosts: { m4: { conf: { hdfs-site.xml: { dfs.datanode.data.dir: /big } } } }
conf: { hdfs-site.xml: ./own.xml, zoo.cfg: { clientPort: 2182 } }`,
      {
        'own.xml': `<configuration>${site('dfs.nameservices', 'prod')}${site('dfs.name.dir', '/nn')}</configuration>`,
      },
    );
    expect(problems).toEqual([]);
    expect(file('hdfs-site.xml').keys).toMatchObject({
      'dfs.namenode.rpc-address.prod.nn2': 'm2:8020',
      'dfs.namenode.name.dir': '/nn',
      'dfs.datanode.data.dir': '/root/hdfs/datanode',
    });
    expect(file('hdfs-site.xml', 'm4').keys['dfs.datanode.data.dir']).toBe('/big');
    expect(file('hbase-site.xml').keys).toMatchObject({
      'hbase.rootdir': 'hdfs://prod/hbase',
      'hbase.zookeeper.quorum': 'm1:2182,m2:2182,m3:2182',
    });
    const origins = (loaded[0] as LoadedCluster).origins.get('m1')!;
    expect(origins.get('core-site.xml')!.get('fs.defaultFS')).toEqual({ kind: 'computed' });
    expect(origins.get('workers')!.get('')).toEqual({ kind: 'computed' });
  });

  const HA = 'NameNode, JournalNode, DataNode';
  const ZKFC = 'DFSZKFailoverController';
  test.each([
    [['DataNode'], /^cluster\/role-needed:.*`NameNode`/],
    [['NameNode, DataNode', 'NameNode'], /^cluster\/role-needed:.*`JournalNode`/],
    [[HA], /^cluster\/role-needed:.*`NameNode`.*second/],
    [[`${HA}, ${ZKFC}`, `${HA}, ${ZKFC}`], /^cluster\/role-needed:.*`QuorumPeerMain`/],
    [[`${HA}, ${ZKFC}, QuorumPeerMain`, HA], /^cluster\/role-needed-here:.*Controller` on h2/],
    [[HA, HA, 'JournalNode'], /^cluster\/role-advised:.*Controller`.*manual/],
    [['ResourceManager', 'ResourceManager'], /^cluster\/role-needed:.*`QuorumPeerMain`/],
    [['HMaster, HRegionServer, QuorumPeerMain'], /^cluster\/role-needed:.*`NameNode`/],
  ])('a cluster with the roles %j is told what is missing', async (hosts, expected) => {
    const { told, problems } = await load(byRoles(...hosts));
    expect(told[0]).toMatch(expected);
    expect(problems.length).toBeLessThan(2);
  });

  test("a user's plugin can generate wiring too", async () => {
    const store: PluginDefinition = {
      name: 'store',
      summary: 'a store',
      configuration: { 'store.properties': { peers: t.text(), port: t.int({ default: '1' }) } },
      roles: { Store: { summary: 'a server', states: [], main: async () => 0 } },
      wiring: ({ hosts }) => {
        const peers = hosts.flatMap(({ name, roles }) => (roles.includes('Store') ? name : []));
        return { conf: { 'store.properties': { peers: peers.join(), port: '2' } } };
      },
    };
    const plugins = {
      resolve: (name: string) => name,
      load: async (name: string) => (name === 'store' ? store : IMPORT_SOURCE.load(name)),
    };
    const text = `plugins: [store]\n${byRoles('Store', '', 'Store')}conf: { store.properties: { port: 3 } }`;
    const { told, file } = await load(text, {}, { plugins });
    expect(told).toEqual([]);
    expect(file('store.properties').keys).toEqual({ peers: 'h1,h3', port: '3' });
  });
});

describe('probably unintended clusters', () => {
  const BASE = { 'base.yaml': 'hosts: [m1, m2, m3]' };
  const notesOf = async (cluster: string, start = 'running') => {
    const { scenarios } = await load(`cluster: ${cluster}\nstart: ${start}\ntimeline: []`, BASE);
    return (scenarios[0]!.notes ?? []).map(({ code }) => code);
  };

  test.each(['hdfs-ha', 'yarn-ha', 'hbase'])(
    '%s without daemons gets a note, which fails a strict run',
    async (plugin) => {
      expect(await notesOf(`{ plugins: [${plugin}], hosts: [m1] }`)).toEqual(['cluster/no-daemon']);
    },
  );

  test('a cluster without daemons gets no note if the timeline sets them up', async () => {
    expect(await notesOf('{ plugins: [hdfs-ha], hosts: [m1] }', 'bare')).toEqual([]);
  });

  test('a voter added by `extends` gets a note, unless the file declares it', async () => {
    const extended = (more: string) => notesOf(`{ extends: ./base.yaml, ${more} }`);
    expect(await extended('hosts: { c1: {} }')).toEqual(['cluster/added-voter']);
    expect(await extended('hosts: { m1: { ip: 10.0.0.1 } }')).toEqual([]);
    const servers = [1, 2, 3, 4].map((id) => `server.${id}: "m${id}:2888:3888"`);
    expect(await extended(`hosts: [m4], conf: { zoo.cfg: { ${servers} } }`)).toEqual([]);
  });
});
