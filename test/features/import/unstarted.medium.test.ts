import { expect, test } from 'vitest';
import { type AssessFlags, readInput } from '../../../cli/commands/assess/input.ts';
import { readUserCluster } from '../../../features/trials/target.ts';
import { folderWith, imported, refused, site, type Texts } from './support.ts';

const MOUNT = 'volumes: [./conf:/opt/hadoop/etc/hadoop]';
const HDFS_ONLY = { nn: 'NameNode', w: 'DataNode' };

function compose(files: Texts, nameNode = 'image: acme/hadoop, command: hdfs namenode'): Texts {
  return {
    'compose.yaml': `services:
  nn: { ${nameNode}, ${MOUNT} }
  w: { image: acme/hdfs-datanode, ${MOUNT} }
`,
    'conf/core-site.xml': site({ 'fs.defaultFS': 'hdfs://nn:8020' }),
    'conf/hdfs-site.xml': site({ 'dfs.replication': '1' }),
    ...files,
  };
}

const yarnOn = (host: string) => ({
  'conf/yarn-site.xml': site({ 'yarn.resourcemanager.hostname': host }),
});

test.each<[string, Texts]>([
  ['a ResourceManager on an unknown host', yarnOn('old')],
  ['a ResourceManager on a container with another command', yarnOn('nn')],
  [
    'HBase',
    {
      'conf/hbase-site.xml': site({
        'hbase.cluster.distributed': 'true',
        'hbase.rootdir': 'hdfs://nn:8020/hbase',
        'hbase.zookeeper.quorum': 'zk',
      }),
    },
  ],
  ['ZooKeeper', { 'conf/zoo.cfg': 'dataDir=/zk\nserver.1=a:1:2\nserver.2=b:1:2\n' }],
  [
    'a SecondaryNameNode',
    { 'conf/hdfs-site.xml': site({ 'dfs.namenode.secondary.http-address': 'old:9868' }) },
  ],
])('leftover files do not add %s', async (_, files) => {
  expect((await imported(compose(files))).placed).toEqual(HDFS_ONLY);
});

test.each<[string, Texts]>([
  ["an image's own script", compose(yarnOn('nn'), 'image: acme/hadoop-namenode')],
  [
    'its own entrypoint',
    compose(yarnOn('nn'), 'image: acme/hadoop, entrypoint: /boot, command: hdfs namenode'),
  ],
  ['a script of the project', compose({ ...yarnOn('nn'), 'entrypoint.sh': 'start-yarn.sh' })],
])('YARN stays if %s may start it', async (_, texts) => {
  expect((await imported(texts)).placed.nn).toBe('NameNode ResourceManager');
});

test.each([
  [site({ 'mapreduce.map.memory.mb': 'much' }), /mapred-site.xml:2: .*memory.mb` is invalid/],
  ['<configuration>\n<property>\n</configuration>', /mapred-site.xml:\d: the XML is invalid/],
])('a mistake in a file that no daemon reads is only reported: %j', async (text, warning) => {
  const { placed, assumptions } = await imported(
    compose({ ...yarnOn('old'), 'conf/mapred-site.xml': text }),
  );

  expect(placed).toEqual(HDFS_ONLY);
  expect(assumptions).toContainEqual(expect.stringMatching(warning));
});

test('a mistake in a file that a daemon reads is refused', async () => {
  const texts = compose({ 'conf/hdfs-site.xml': site({ 'dfs.replication': 'much' }) });
  expect(await refused(texts)).toEqual(['hdfs-site.xml:2 language/bad-form']);
});

test('a container that only holds volumes runs no daemon', async () => {
  const { placed } = await imported({
    'compose.yaml': `services:
  zk: { image: zookeeper, volumes_from: [data] }
  data: { image: zookeeper, entrypoint: /bin/true, network_mode: none, volumes: [/data] }
`,
  });
  expect(placed).toEqual({ zk: 'QuorumPeerMain' });
});

test("a template gets a Dockerfile's default that refers to another one", async () => {
  const { key } = await imported({
    'compose.yaml': 'services: { nn: { image: acme/hadoop, command: hdfs namenode } }',
    Dockerfile: `FROM debian\nENV NAME nn\nENV ADDRESS hdfs://\${NAME}:9000\n`,
    'core-site.xml.mustache': site({ 'fs.defaultFS': '{{ADDRESS}}' }),
  });
  expect(key('nn', 'core-site.xml', 'fs.defaultFS')).toBe('hdfs://nn:9000');
});

test('YARN stays if a script starts it, whichever host its file names', async () => {
  const { placed } = await imported(
    compose({ ...yarnOn('old'), 'entrypoint.sh': 'start-yarn.sh' }),
  );
  expect(placed.old).toBe('ResourceManager');
});

test.each([
  ['', false],
  ['only-started: false', true],
  ['hosts: { old: { rack: r1 } }', true],
  ['conf: { yarn-site.xml: { yarn.acl.enable: true } }', true],
  ['hosts: { extra: { daemons: [DataNode] } }', false],
  ['only-started: true\nhosts: { old: {} }', false],
])('a project with %j has the daemons that run elsewhere: %s', async (line, hasThem) => {
  const folder = folderWith({
    ...compose(yarnOn('old')),
    'cluster.yaml': `source: ./compose.yaml\n${line}`,
  });
  const target = await readUserCluster(`${folder}/cluster.yaml`);
  expect('hosts' in target && target.hosts.some(({ name }) => name === 'old')).toBe(hasThem);
});

test.each([
  [{}, false],
  [{ limit: [{ service: 'yarn', limitMs: 1_000 }] }, true],
  [{ startup: { ResourceManager: {} } }, true],
  [{ only: { text: '/^Resource.*killed/' } }, true],
  [{ only: { text: 'a node is replaced' } }, false],
])('with the flags %j, `assess` has them: %s', async (flags, hasThem) => {
  const input = await readInput(folderWith(compose(yarnOn('old'))), [], flags as AssessFlags);
  expect('target' in input && input.target.hosts.some(({ name }) => name === 'old')).toBe(hasThem);
});

test.each([
  ['old', false],
  ['older', true],
])('compared with files whose ResourceManager is on %s, it has them: %s', async (host, hasThem) => {
  const against = folderWith(compose(yarnOn(host)));
  const input = await readInput(folderWith(compose(yarnOn('old'))), [], { against } as AssessFlags);
  expect('target' in input && input.target.hosts.some(({ name }) => name === 'old')).toBe(hasThem);
});

test('a pattern of `--only` may have a single letter of such a host', async () => {
  const flags = { only: { text: '/x[12] loses/' } } as AssessFlags;
  const input = await readInput(folderWith(compose(yarnOn('x1'))), [], flags);
  expect('target' in input && input.target.hosts.map(({ name }) => name)).toContain('x1');
});
