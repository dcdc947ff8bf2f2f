/** Files that were copied from one host, or that lie next to another product's. */

import { describe, expect, test } from 'vitest';
import { haKeys, imported, site, type Texts } from './support.ts';

const HDFS = 'hdfs-site.xml';
const EDITS = 'dfs.namenode.shared.edits.dir';
const JOURNALS = 'qjournal://ash:8485;elm:8485;oak:8485';
const filesWith = (keys: Texts = {}) => ({
  'core-site.xml': site(haKeys().core),
  [HDFS]: site({ ...haKeys().hdfs, ...keys }),
  slaves: 'oak\n',
});

describe('in a federation', () => {
  const POND = {
    'dfs.nameservices': 'pond,lake',
    'dfs.ha.namenodes.pond': 'p,q',
    'dfs.namenode.rpc-address.pond.p': 'fir:8020',
    'dfs.namenode.rpc-address.pond.q': 'yew:8020',
  };

  test('each NameNode gets its own journal, ids and bind host', async () => {
    const own = {
      'dfs.nameservice.id': 'lake',
      'dfs.ha.namenode.id': 'x',
      'dfs.namenode.rpc-bind-host': 'ash',
    };
    const { key, assumptions } = await imported(filesWith({ ...POND, ...own }));
    const names = [EDITS, ...Object.keys(own)];
    const valuesOn = (host: string) => names.map((name) => key(host, HDFS, name));
    expect(valuesOn('elm')).toEqual([`${JOURNALS}/lake`, 'lake', 'y', 'elm']);
    expect(valuesOn('yew')).toEqual([`${JOURNALS}/pond`, 'pond', 'q', 'yew']);
    for (const name of names) expect(assumptions.join()).toContain(name);
  });

  test.each(['/hbase', 'viewfs://all/hbase'])(
    'the HBase root %s follows its mount',
    async (root) => {
      const { key } = await imported({
        ...filesWith(POND),
        'core-site.xml': site({
          ...haKeys().core,
          'fs.defaultFS': 'viewfs://all',
          'fs.viewfs.mounttable.all.link./tmp': 'hdfs://pond/tmp',
          'fs.viewfs.mounttable.all.link./hbase': 'hdfs://lake/tables',
        }),
        'hbase-site.xml': site({ 'hbase.rootdir': root, 'hbase.cluster.distributed': 'true' }),
      });
      expect(key('oak', 'hbase-site.xml', 'hbase.rootdir')).toBe('hdfs://lake/tables');
    },
  );

  test.each<Texts>([
    { [`${EDITS}.pond`]: `${JOURNALS}/other` },
    { 'dfs.internal.nameservices': 'lake' },
  ])('no journal is assumed with %o', async (keys) => {
    const { assumptions } = await imported(filesWith({ ...POND, ...keys }));
    expect(assumptions.join()).not.toContain(EDITS);
  });
});

test.each([
  ['follows the URI if no file configures it', {}, 'localhost', '0.0.0.0:25012'],
  ['is not repaired in files that list the workers', {}, 'oak', undefined],
  [
    'is not repaired in its own files',
    { 'dfs.journalnode.edits.dir': '/jn' },
    'localhost',
    undefined,
  ],
])("a JournalNode's port %s", async (_, keys, slaves, address) => {
  const uri = `${JOURNALS.replaceAll('8485', '25012')}/lake`;
  const { key } = await imported({ ...filesWith({ [EDITS]: uri, ...keys }), slaves });
  expect(key('oak', HDFS, 'dfs.journalnode.rpc-address')).toBe(address);
});

test.each([
  ['jdk1.7.0_45', false],
  ['jdk1.8.0_77', true],
])('with %s, an option that Java 8 rejects is kept: %s', async (jdk, isKept) => {
  const option = '-XX:MaxTenuringThreshold=100';
  const script = `export JAVA_HOME=/opt/${jdk}\nexport HADOOP_OPTS="-XX:+UseG1GC ${option}"\n`;
  const { plan, assumptions } = await imported({ ...filesWith(), 'hadoop-env.sh': script });
  const { text } = plan.hosts[0]!.conf['hadoop-env.sh']!;
  expect(text).toContain('UseG1GC');
  expect([text.includes(option), assumptions.join().includes(option)]).toEqual([isKept, !isKept]);
});

test.each<[string, Texts, string]>([
  ['spark/workers', {}, 'oak'],
  ['flink-1.17/conf/workers', { 'flink-1.17/conf/core-site.xml': site(haKeys().core) }, 'oak'],
  ['compute/workers', { 'compute/spark-env.sh': 'A=1\n' }, 'oak'],
  ['lists/workers', {}, 'fir'],
  ['workers', { 'spark-env.sh': 'A=1\n' }, 'fir'],
])("%s counts only if it is Hadoop's", async (path, others, dataNode) => {
  const { placed } = await imported({ ...filesWith(), [path]: 'fir\n', ...others });
  expect(Object.keys(placed).filter((host) => placed[host]!.includes('DataNode'))).toEqual([
    dataNode,
  ]);
});

test.each([
  ['clientPortAddress', 'ash', '', 'elm'],
  ['clientPortAddress', 'ash', ';elm.lan:2181', 'elm.lan'],
  ['admin.serverAddress', 'ash', '', 'elm'],
  ['clientPortAddress', '127.0.0.1', '', '127.0.0.1'],
  ['clientPortAddress', '0:0:0:0:0:0:0:0', '', '0:0:0:0:0:0:0:0'],
])("ZooKeeper's %s=%s on another server%s is %s", async (name, written, client, derived) => {
  const servers = `server.1=ash:2888:3888\nserver.2=elm:2888:3888${client}\n`;
  const { key, assumptions } = await imported({
    'zoo.cfg': `dataDir=/zk\nclientPort=2181\n${name}=${written}\n${servers}`,
  });
  expect(key('elm', 'zoo.cfg', name)).toBe(derived);
  expect(assumptions.join().includes(name)).toBe(derived !== written);
});
