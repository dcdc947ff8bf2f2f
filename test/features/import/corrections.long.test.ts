/** A cluster file that names its `source`, and corrects it. */

import { writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { readSourceArgument } from '../../../cli/source-argument.ts';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { listCorrectionChanges } from '../../../features/changes/corrections.ts';
import { loadProject } from '../../../features/project/load-project.ts';
import type { UserCluster } from '../../../features/trials/target.ts';
import { redactSources } from '../../../report/redaction/sources.ts';
import { zooCfg } from '../assess/project.ts';
import { folderWith, site, type Texts } from './support.ts';

const ZOO = zooCfg(['ash', 'elm', 'oak']);
const RACKED =
  'source: ./etc\nhosts: { ash: { rack: /a }, elm: { rack: /b }, oak: { rack: /c } }\n';
const container = (id: number) => `  z${id}:
    image: zookeeper:3.8
    environment: { ZOO_SERVERS: "server.1=z1:2888:3888;2181 server.2=z2:2888:3888;2181", ZOO_INIT_LIMIT: ${id}0, OTHER: Zq9 }
`;
const COMPOSE = `services:\n${container(1)}${container(2)}`;

const load = (texts: Texts, file = 'cluster.yaml') =>
  loadProject([file], { cwd: folderWith(texts) });

async function read(folder: string, path: string, otherSide?: string): Promise<UserCluster> {
  const other = otherSide && join(folder, otherSide);
  const found = await readSourceArgument([join(folder, path)], {}, other);
  if ('problems' in found) throw new Error(found.problems[0]!.message);
  return found;
}

test.each([
  ['', ['Hadoop 3 with Hadoop 2 files']],
  ['software: { hadoop: 2.7.7 }', ['Hadoop 2 start scripts']],
  ['software: { hadoop: 3.4.2 }', []],
])('the import of Hadoop 2 files follows the release that %j names', async (software, expected) => {
  const folder = folderWith({
    'etc/core-site.xml': site({ 'fs.defaultFS': 'hdfs://ash:8020' }),
    'etc/slaves': 'elm\n',
    'cluster.yaml': `source: ./etc\n${software}`,
  });
  const { assumed } = await read(folder, 'cluster.yaml');
  const summaries = assumed.flatMap(({ summary }) => summary ?? []);
  expect(summaries.filter((summary) => summary.startsWith('Hadoop'))).toEqual(expected);
});

test('each load reads the source as it is now', async () => {
  const cwd = folderWith({
    'etc/zoo.cfg': ZOO,
    'cluster.yaml': 'source: ./etc\nhosts: { oak: {} }',
  });
  const hosts = async () =>
    (await loadProject([], { cwd })).clusters[0]!.hosts.map(({ name }) => name);
  expect(await hosts()).toEqual(['ash', 'elm', 'oak', 'client']);
  writeFileSync(join(cwd, 'etc/zoo.cfg'), zooCfg(['ash', 'elm', 'yew']));
  expect(await hosts()).toEqual(['ash', 'elm', 'yew', 'client']);
});

test('corrections also reach hosts with files of their own, and `roles` replaces their daemons', async () => {
  const { clusters } = await load(
    {
      'etc/compose.yaml': COMPOSE,
      'cluster.yaml': 'source: ./etc\nconf: { zoo.cfg: { tickTime: 700 } }\n',
      'less.yaml':
        'extends: ./cluster.yaml\nconf: { zoo.cfg: { syncLimit: 9 } }\nhosts: { z2: { roles: [] } }',
    },
    'less.yaml',
  );
  expect(clusters[0]!.hosts.slice(0, 2)).toMatchObject(
    [['QuorumPeerMain'], []].map((roles, at) => ({
      roles,
      conf: { 'zoo.cfg': { keys: { tickTime: '700', syncLimit: '9', initLimit: `${at + 1}0` } } },
    })),
  );
});

test.each([
  ['source: ./etc\nhosts: { ahs: { rack: /a } }', 'cluster.yaml:2 cluster/host-not-in-source'],
  ['source: ./etc\nextends: quorate/zookeeper', 'cluster.yaml:2 cluster/source-and-extends'],
  ['source: zk://ash:2181', 'cluster.yaml:1 cluster/source-is-no-path'],
  ['source: ./ect', 'cluster.yaml:1 import/no-such-path'],
])('%j is refused at its line', async (text, wanted) => {
  const { problems } = await load({ 'etc/zoo.cfg': ZOO, 'cluster.yaml': text });
  expect(problems.map(({ at, code }) => `${at.file}:${at.line} ${code}`)).toEqual([wanted]);
});

test('a warning about an extracted file points into the source', async () => {
  const { warnings } = await load({
    'etc/hadoop.env': 'CORE_CONF_fs_defaultFS=hdfs://nn:8020\nHDFS_CONF_dfs_replicaton=2\n',
    'cluster.yaml': 'source: ./etc',
  });
  expect(warnings).toMatchObject([{ at: { file: 'etc/hadoop.env', line: 2 } }]);
});

test('a page has what it needs to load the project without an import, and not the source', async () => {
  const cwd = folderWith({ 'etc/compose.yaml': COMPOSE, 'cluster.yaml': 'source: ./etc' });
  const { files } = redactSources(await loadProject([], { cwd }), { cwd });
  expect([...files.values()].join()).not.toContain('Zq9');
  const inPage = await loadScenarios(['cluster.yaml'], { cwd: folderWith({}), texts: files });
  expect(inPage.clusters[0]!.hosts).toHaveLength(3);
  expect((await loadScenarios(['cluster.yaml'], { cwd })).problems).toMatchObject([
    { code: 'cluster/source-not-imported' },
  ]);
});

test.each<[string, string | undefined, string, string]>([
  ['cluster.yaml', undefined, 'etc', '/a'],
  ['.', undefined, 'etc', '/a'],
  ['etc', undefined, 'etc', '/a'],
  ['early', 'cluster.yaml', 'early/etc', '/a'],
  ['early/cluster.yaml', 'cluster.yaml', 'early/etc', '/a'],
  ['early/etc', 'etc', 'early/etc', '/a'],
  ['late', 'cluster.yaml', 'late/etc', '/own'],
  ['late/etc', 'etc', 'late/etc', '/own'],
])('`%s`, beside %s, is %s with corrections', async (path, otherSide, source, rack) => {
  const folder = folderWith({
    'etc/zoo.cfg': ZOO,
    'cluster.yaml': RACKED,
    'early/etc/zoo.cfg': zooCfg(['ash', 'elm', 'yew']),
    'late/etc/zoo.cfg': ZOO,
    'late/cluster.yaml': RACKED.replace('/a', '/own'),
  });
  const found = await read(folder, path, otherSide);
  expect([relative(folder, found.path), found.hosts[0]!.rack]).toEqual([join(source), rack]);
});

test('a source outside the project is not taken for the other side too', async () => {
  const folder = folderWith({
    'etc/zoo.cfg': ZOO,
    'next/zoo.cfg': ZOO,
    'lab/cluster.yaml': 'source: ../etc',
  });
  expect((await read(folder, 'next', 'lab/cluster.yaml')).path).toBe(join(folder, 'next'));
});

test('a guess ends when its hosts list their daemons, and an assumption when it is settled', async () => {
  const withCorrections = (text: string) =>
    read(
      folderWith({
        'etc/core-site.xml': site({ 'fs.defaultFS': 'hdfs://nn:9000' }),
        'etc/hbase-site.xml': site({
          'hbase.zookeeper.quorum': 'nn',
          'hbase.cluster.distributed': 'true',
        }),
        'etc/workers': 'w1\n',
        'etc/regionservers': 'w1\n',
        'cluster.yaml': `source: ./etc\n${text}`,
      }),
      'cluster.yaml',
    );
  const openIn = ({ guesses, assumed }: UserCluster) => [
    guesses.some(({ roles }) => roles.includes('HMaster')),
    assumed.some(({ affects }) => affects?.verdicts === 'services'),
  ];
  const partOfSentence = await withCorrections('settled: ["`hbase.rootdir` names"]');
  expect(openIn(partOfSentence)).toEqual([true, true]);
  expect(partOfSentence.assumptions.join()).toContain('does not match any assumption');
  const corrected = await withCorrections(`
hosts: { nn: { daemons: [NameNode, QuorumPeerMain, HMaster] } }
settled: ["\`hbase.rootdir\` names no folder of HDFS, and HBase is modelled only there."]`);
  expect(openIn(corrected)).toEqual([false, false]);
});

test('corrections that differ are differences, unless the hosts show them', async () => {
  const folder = folderWith({
    'etc/zoo.cfg': ZOO,
    'cluster.yaml': 'source: ./etc\nhosts: { oak: { ip: 10.0.0.1 }, elm: { rack: /a } }',
    'next.yaml': `extends: ./cluster.yaml
hosts: { oak: { ip: 10.0.0.2 } }
systemd: { restart: no }
conf: { zoo.cfg: { syncLimit: 7 } }`,
  });
  const [old, next] = [await read(folder, 'cluster.yaml'), await read(folder, 'next.yaml')];
  expect(
    listCorrectionChanges(old, next).map(({ name, judgement }) => [name, judgement.isRisk]),
  ).toEqual([
    ['hosts.oak.ip', true],
    ['systemd.restart', false],
  ]);
});

async function risksOf(shared: Texts, old: Texts, next: Texts): Promise<string[]> {
  const side = (own: Texts) =>
    read(folderWith({ 'cluster.yaml': 'source: ./etc', ...shared, ...own }), 'cluster.yaml');
  const differences = listCorrectionChanges(await side(old), await side(next));
  return differences.flatMap(({ name, judgement }) => (judgement.isRisk ? name : []));
}

const HDFS = {
  'etc/core-site.xml': site({ 'fs.defaultFS': 'hdfs://nn:9000' }),
  'etc/workers': 'w1\nw2\n',
};
const corrected = (text: string) => ({ 'cluster.yaml': `source: ./etc\n${text}` });
const reserving = (size: string) => ({
  'etc/hdfs-site.xml': site({ 'dfs.datanode.du.reserved': size }),
});
const withLimit = (limit: number) => ({ 'etc/zoo.cfg': `${ZOO}\ncnxTimeout=${limit}\n` });

test.each<[string, Texts, Texts, Texts, string[]]>([
  [
    'a key',
    corrected('conf: { zoo.cfg: { cnxTimeout: 5 } }'),
    withLimit(5),
    withLimit(9),
    ['cnxTimeout'],
  ],
  [
    'a key that catches up',
    corrected('conf: { zoo.cfg: { cnxTimeout: 9 } }'),
    withLimit(5),
    withLimit(9),
    [],
  ],
  ['another key', corrected('conf: { zoo.cfg: { syncLimit: 3 } }'), withLimit(5), withLimit(9), []],
  [
    'a worker',
    { ...HDFS, ...corrected('hosts: { w2: { daemons: [DataNode] } }') },
    {},
    { 'etc/workers': 'w1\n' },
    ['hosts.w2.daemons'],
  ],
  [
    'another worker',
    { ...HDFS, ...corrected('hosts: { w1: { daemons: [DataNode] } }') },
    {},
    { 'etc/workers': 'w1\n' },
    [],
  ],
  [
    'a release',
    corrected('software: { zookeeper: "3.8" }'),
    { 'etc/compose.yaml': COMPOSE },
    { 'etc/compose.yaml': COMPOSE.replaceAll(':3.8', ':3.6') },
    ['software.zookeeper'],
  ],
])('a correction hides no change of the source: %s', async (_, shared, old, next, risks) => {
  expect(await risksOf(shared, old, next)).toEqual(risks);
});

test.each<[string, string, string[]]>([
  ['2t', '', ['disk.capacity']],
  ['5g', '', []],
  ['2t', 'disk: { capacity: 9000GB }', []],
])('disks do not grow in silence for a reserve of %s, with %j', async (size, text, risks) => {
  const shared = { ...HDFS, ...corrected(text) };
  expect(await risksOf(shared, reserving('1g'), reserving(size))).toEqual(risks);
});

test('a guess does not fill in what a change has taken away', async () => {
  const keys = { 'hbase.rootdir': 'hdfs://nn:9000/hbase', 'hbase.zookeeper.quorum': 'nn' };
  const whole = { 'etc/hbase-site.xml': site({ ...keys, 'hbase.cluster.distributed': 'true' }) };
  const lacking = { 'etc/hbase-site.xml': site(keys) };
  expect(await risksOf(HDFS, whole, lacking)).toEqual(['hbase.cluster.distributed']);
  expect(await risksOf(HDFS, lacking, lacking)).toEqual([]);
});

test('without a source, `daemons` still wins over the `roles` of an extension', async () => {
  const { clusters } = await load({
    'base.yaml': 'hosts: { a: { daemons: [QuorumPeerMain] } }',
    'cluster.yaml': 'extends: ./base.yaml\nhosts: { a: { roles: [] } }',
  });
  expect(clusters[0]!.hosts[0]!.roles).toEqual(['QuorumPeerMain']);
});
