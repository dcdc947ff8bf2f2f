/** Imports of configuration files in folders: where daemons run, and what stands in for what. */

import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { importCluster } from '../../../../features/import/index.ts';
import { NO_LINKS } from '../../../support/system.ts';
import { folderWith, haKeys, imported, PROVIDER, refused, site } from '../support.ts';

const HDFS = { 'core-site.xml': site({ 'fs.defaultFS': 'hdfs://ash:9000' }), workers: 'w1\nw2\n' };
const HA = {
  'core-site.xml': site(haKeys().core),
  'hdfs-site.xml': site(haKeys().hdfs),
  workers: 'w1\n',
};
const JOBS = site({ 'mapreduce.framework.name': 'yarn' });
const RM = 'yarn.resourcemanager';
const zooCfg = (...hosts: string[]) =>
  `dataDir=/zk\nclientPort=2181\n${hosts.map((host, at) => `server.${at + 1}=${host}:2888:3888\n`).join('')}`;

describe('daemons', () => {
  test('a ResourceManager runs at its addresses, a history server and a checkpointer at theirs', async () => {
    const { placed } = await imported({
      ...HDFS,
      'hdfs-site.xml': site({ 'dfs.namenode.secondary.http-address': 'elm:9868' }),
      'yarn-site.xml': site({ [`${RM}.hostname`]: 'gone', [`${RM}.address`]: 'oak:18032' }),
      'mapred-site.xml': site({ 'mapreduce.jobhistory.address': 'elm:10020' }),
    });
    expect(placed).toEqual({
      ash: 'NameNode',
      elm: 'JobHistoryServer SecondaryNameNode',
      oak: 'ResourceManager',
      w1: 'DataNode NodeManager',
      w2: 'DataNode NodeManager',
    });
  });

  test('backup masters are read, and the first master is a guess', async () => {
    const { placed } = await imported({
      ...HDFS,
      'hbase-site.xml': site({ 'hbase.zookeeper.quorum': 'elm,oak' }),
      regionservers: 'w1\tw2 # w3\n',
      'backup-masters': 'elm\n',
    });
    expect(placed).toMatchObject({
      elm: 'HMaster QuorumPeerMain',
      oak: 'HMaster? QuorumPeerMain',
      w2: 'DataNode HRegionServer',
    });
  });

  test('a `zoo.cfg` without servers runs only on the host that clients name', async () => {
    const hbase = site({ 'hbase.zookeeper.quorum': 'elm', 'hbase.rootdir': 'hdfs://ash:9000/h' });
    const { placed } = await imported({ ...HDFS, 'hbase-site.xml': hbase, 'zoo.cfg': zooCfg() });
    expect(Object.keys(placed).filter((host) => placed[host]!.includes('Quorum'))).toEqual(['elm']);
  });

  test('without a `zoo.cfg`, the servers have the port that clients use', async () => {
    const core = site({ ...haKeys().core, 'ha.zookeeper.quorum': 'ash:2999,elm:2999,oak:2999' });
    const { key } = await imported({ ...HA, 'core-site.xml': core, 'jaas.conf': 'Client {};\n' });
    expect(key('oak', 'zoo.cfg', 'clientPort')).toBe('2999');
    expect(key('oak', 'zoo.cfg', 'server.3')).toBe('oak:2888:3888');
  });

  test('the server that calls itself 0.0.0.0 is the one that only clients name', async () => {
    const { key } = await imported({ ...HA, 'zoo.cfg': zooCfg('ash', '0.0.0.0', 'oak') });
    expect(key('ash', 'zoo.cfg', 'server.2')).toBe('elm:2888:3888');
  });

  test('a name and an address are one host if `hosts` says so, or one daemon has both', async () => {
    const hdfs = site({ 'dfs.namenode.http-address': '10.1.1.1:9870' });
    const { plan, placed } = await imported({
      ...HDFS,
      'hdfs-site.xml': hdfs,
      'zoo.cfg': zooCfg('10.1.1.1', '10.1.1.2'),
      hosts: '10.1.1.2 w1\n',
    });
    expect(placed).toEqual({
      ash: 'NameNode QuorumPeerMain',
      w1: 'DataNode QuorumPeerMain',
      w2: 'DataNode',
    });
    expect(plan.hosts.find(({ name }) => name === 'ash')?.address).toBe('10.1.1.1');
  });

  test('each ResourceManager gets its own id, although the files have that of one', async () => {
    const yarn = site({
      [`${RM}.ha.enabled`]: 'TRUE',
      [`${RM}.ha.rm-ids`]: 'a,b',
      [`${RM}.ha.id`]: 'a',
      [`${RM}.hostname.a`]: 'ash',
      [`${RM}.hostname.b`]: 'elm',
    });
    const { key } = await imported({ ...HA, 'yarn-site.xml': yarn });
    expect(['ash', 'elm'].map((host) => key(host, 'yarn-site.xml', `${RM}.ha.id`))).toEqual([
      'a',
      'b',
    ]);
  });
});

describe('a folder for each host', () => {
  test('gives each host its own files, with the keys that it lacks', async () => {
    const { key, placed, patched } = await imported({
      'hosts/ash/zk/zoo.cfg': `${zooCfg('0.0.0.0', 'elm', 'oak')}tickTime=500\n`,
      'hosts/elm.example.com/zk/zoo.cfg': zooCfg('ash', '0.0.0.0', 'oak'),
      'hosts/oak/zk/zoo.cfg': `tickTime = 900\r\n${zooCfg('ash', 'elm', '0.0.0.0')}`,
    });
    expect(placed).toEqual({ ash: 'QuorumPeerMain', elm: 'QuorumPeerMain', oak: 'QuorumPeerMain' });
    expect(['ash', 'elm', 'oak'].map((host) => key(host, 'zoo.cfg', 'tickTime'))).toEqual([
      '500',
      undefined,
      '900',
    ]);
    const files = patched({ file: 'zoo.cfg', key: 'tickTime', value: '1000' });
    expect(Object.keys(files)).toHaveLength(3);
    expect(files['hosts/oak/zk/zoo.cfg']).toMatch(/^tickTime = 1000\r\ndataDir/);
  });

  test('a stand-in also reaches a host with its own file', async () => {
    const yarn = (more: object) =>
      site({
        [`${RM}.hostname`]: 'ash',
        [`${RM}.scheduler.class`]: 'x.fair.FairScheduler',
        ...more,
      });
    const { key } = await imported({
      ...HDFS,
      'ash/yarn-site.xml': yarn({}),
      'w/yarn-site.xml': yarn({ 'yarn.nodemanager.resource.memory-mb': '4096' }),
    });
    expect(key('ash', 'yarn-site.xml', `${RM}.scheduler.class`)).toMatch(/CapacityScheduler$/);
    expect(
      ['ash', 'w2'].map((host) =>
        key(host, 'yarn-site.xml', 'yarn.nodemanager.resource.memory-mb'),
      ),
    ).toEqual([undefined, '4096']);
  });
});

describe('what is not modelled', () => {
  test('ViewFS is replaced by its nameservice, and observers are not guessed, each with a note', async () => {
    const { key, assumptions } = await imported({
      ...HA,
      'core-site.xml': site({ ...haKeys().core, 'fs.defaultFS': 'viewfs://all' }),
      'hdfs-site.xml': site({
        ...haKeys().hdfs,
        'dfs.client.failover.proxy.provider.lake': PROVIDER.replace(
          'ConfiguredFailover',
          'ObserverRead',
        ),
      }),
    });
    expect(key('client', 'core-site.xml', 'fs.defaultFS')).toBe('hdfs://lake');
    expect(key('client', 'hdfs-site.xml', 'dfs.client.failover.proxy.provider.lake')).toContain(
      'ObserverRead',
    );
    expect(assumptions.join()).toMatch(/viewfs.*observer/);
  });

  test('the files of an observer do not make every NameNode one', async () => {
    const name = 'dfs.namenode.observer.enabled';
    const { key, assumptions } = await imported({
      ...HA,
      'hdfs-site.xml': site({ ...haKeys().hdfs, [name]: 'true' }),
    });
    expect(key('client', 'hdfs-site.xml', name)).toBe('false');
    expect(assumptions.join()).toContain('which NameNodes are observers');
  });

  test('HBase on a local disk is left out with a note, and HDFS stays', async () => {
    const { plugins, assumptions } = await imported({
      ...HDFS,
      'hbase-site.xml': site({ 'hbase.rootdir': 'file:///h' }),
    });
    expect(plugins.map(({ name }) => name)).toEqual(['hdfs-ha']);
    expect(assumptions).toEqual([expect.stringContaining('HBase in one process')]);
  });

  test('only files of Hadoop 3 must say where MapReduce is', async () => {
    const files = {
      'core-site.xml': HDFS['core-site.xml'],
      'yarn-site.xml': site({ [`${RM}.hostname`]: 'ash' }),
      'mapred-site.xml': JOBS,
    };
    const [two, three] = [
      await imported({ ...files, slaves: 'w1\n' }),
      await imported({ ...files, workers: 'w1\n' }),
    ];
    expect(two.assumptions.join()).toMatch(/Hadoop 2.*3\.3\.6 is simulated/);
    expect(two.key('client', 'mapred-site.xml', 'mapreduce.application.classpath')).toBeDefined();
    expect(
      three.key('client', 'mapred-site.xml', 'mapreduce.application.classpath'),
    ).toBeUndefined();
  });

  test('jobs of Hadoop 2 get the web addresses of ResourceManagers, and those of Tez run on YARN', async () => {
    const yarn = site({
      [`${RM}.ha.enabled`]: 'true',
      [`${RM}.ha.rm-ids`]: 'a,b',
      [`${RM}.hostname.a`]: 'ash',
      [`${RM}.hostname.b`]: 'elm',
    });
    const { key } = await imported({
      'core-site.xml': HDFS['core-site.xml'],
      slaves: 'w1\n',
      'yarn-site.xml': yarn,
      'mapred-site.xml': JOBS.replace('>yarn<', '>yarn-tez<'),
    });
    expect(key('w1', 'yarn-site.xml', `${RM}.webapp.address.b`)).toBe('elm:8088');
    expect(key('w1', 'mapred-site.xml', 'mapreduce.framework.name')).toBe('yarn');
  });

  test('blanks behind a server are dropped only for the ZooKeeper of Hadoop 2', async () => {
    const files = {
      'core-site.xml': HDFS['core-site.xml'],
      'zoo.cfg': zooCfg('ash', 'w1').replace('3888', '3888 '),
    };
    const [two, three] = [
      await imported({ ...files, slaves: 'w1\n' }),
      await imported({ ...files, workers: 'w1\n' }),
    ];
    expect([two, three].map(({ key }) => key('ash', 'zoo.cfg', 'server.1'))).toEqual([
      'ash:2888:3888',
      'ash:2888:3888 ',
    ]);
  });

  test('the table of Ambari tells the racks, although its script is in Python', async () => {
    const core = site({
      'fs.defaultFS': 'hdfs://ash',
      'net.topology.script.file.name': '/etc/hadoop/racks.py',
    });
    const { hosts, plan } = await imported({
      ...HDFS,
      'core-site.xml': core,
      'racks.py': 'open("topology_mappings.data")',
      'topology_mappings.data': '[network_topology]\nw1=/left\nw2 = /right\n',
    });
    expect(hosts.flatMap(({ rack }) => rack ?? [])).toEqual(['/left', '/right']);
    const table = Object.values(plan.hosts[0]!.conf).find(({ path }) =>
      path.endsWith('racks.table'),
    );
    expect(table?.text).toContain(
      `${plan.hosts.find(({ name }) => name === 'w2')?.address} /right\n`,
    );
  });
});

describe('the path', () => {
  test('can have the files of another cluster, which are not mixed in', async () => {
    const other = {
      'old/core-site.xml': HDFS['core-site.xml'].replace('ash', 'fir'),
      'old/workers': 'fir\n',
    };
    const { placed, assumptions } = await imported({
      'core-site.xml': HA['core-site.xml'],
      'hdfs-site.xml': HA['hdfs-site.xml'],
      ...other,
    });
    expect(placed).not.toHaveProperty('fir');
    expect(assumptions[0]).toContain("other clusters' files, and are not read: `old`");
  });

  test.skipIf(NO_LINKS)('can be one file, or a folder of links', async () => {
    const { placed } = await imported({ ...HDFS, 'zoo.cfg': zooCfg('elm', 'oak') }, 'zoo.cfg');
    expect(Object.keys(placed)).toEqual(['elm', 'oak']);
    const folder = folderWith({ 'real/zoo.cfg': zooCfg('elm', 'oak'), 'etc/readme': '' });
    symlinkSync(join(folder, 'real'), join(folder, 'etc/conf'), 'dir');
    symlinkSync(join(folder, 'etc'), join(folder, 'etc/circle'), 'dir');
    expect(await importCluster(join(folder, 'etc'))).toMatchObject({
      plan: { hosts: { length: 3 } },
    });
  });

  test('a template that nobody filled in is refused at its line', async () => {
    const hdfs = site({ 'dfs.replication': '2', 'dfs.namenode.rpc-address': '{{ master }}:8020' });
    expect(await refused({ ...HDFS, 'hdfs-site.xml': hdfs })).toEqual([
      'hdfs-site.xml:3 import/placeholder',
    ]);
  });

  test.each([
    ['import/archive', { 'yarn-clientconfig.zip': 'PK' }, '.'],
    ['import/no-such-path', {}, 'nowhere'],
    [
      'import/chart-not-rendered',
      { 'Chart.yaml': 'name: hdfs', 'files/core-site.xml': HDFS['core-site.xml'] },
      '.',
    ],
    ['import/nothing-to-play', { workers: 'w1\n' }, '.'],
  ])('%s', async (code, texts, path) => {
    await expect(imported(texts, path)).rejects.toMatchObject({ code });
  });
});

test('a patch keeps the layout of a site file, and changes a key under its former name', async () => {
  const before =
    '<configuration>\n\t<!-- ours -->\n\t<property>\n\t\t<name>fs.default.name</name>\n\t\t<value>hdfs://ash</value>\n\t</property>\n</configuration>';
  const { patched } = await imported({ 'core-site.xml': before });
  const file = 'core-site.xml';
  expect(
    patched(
      { file, key: 'fs.defaultFS', value: 'hdfs://elm' },
      { file, key: 'a', value: '1&2' },
      { file: 'hdfs-site.xml', key: 'b', value: '3' },
    ),
  ).toEqual({
    [file]: before
      .replace('ash', 'elm')
      .replace(
        '</property>',
        '$&\n\t<property>\n\t\t<name>a</name>\n\t\t<value>1&amp;2</value>\n\t</property>',
      ),
    'hdfs-site.xml': expect.stringContaining('<name>b</name>'),
  });
});

test("another cluster beside the hosts' directories is not read, and only the master needs `workers`", async () => {
  const { placed } = await imported({
    'ash/core-site.xml': HDFS['core-site.xml'],
    'ash/workers': 'w1\nw2\n',
    'w/core-site.xml': HDFS['core-site.xml'],
    'example/conf/core-site.xml': site({ 'fs.defaultFS': 'hdfs://demo:9000' }),
  });
  expect(placed).toEqual({ ash: 'NameNode', w1: 'DataNode', w2: 'DataNode' });
});

test("a script may fill in a daemon's own host name", async () => {
  const { key } = await imported({
    ...HDFS,
    'hdfs-site.xml': site({ 'dfs.datanode.hostname': 'HOSTNAME' }),
    'start.sh': 'sed -i "s/HOSTNAME/$(hostname)/" hdfs-site.xml',
  });
  expect(key('w2', 'hdfs-site.xml', 'dfs.datanode.hostname')).toBe('w2');
});

test('a `zoo.cfg` without `dataDir` beside HBase is not used', async () => {
  const { key } = await imported({
    'hbase-site.xml': site({ 'hbase.rootdir': 'file:///data', 'hbase.zookeeper.quorum': 'ash' }),
    'zoo.cfg': 'clientPort=2181\nserver.1=ash:2181\n',
  });
  expect(key('ash', 'zoo.cfg', 'dataDir')).toBeDefined();
});
