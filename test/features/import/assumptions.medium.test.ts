/** Which verdicts an assumption of the import leaves open. */

import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { type Assumption, stated } from '../../../core/plugin/declarations/assumption.ts';
import { statementOf } from '../../../core/plugin/declarations/statement.ts';
import { openAssumption, type ServiceEvidence } from '../../../features/import/index.ts';
import { haKeys, imported, site, type Texts } from './support.ts';

const QUICK_PASS: ServiceEvidence = {
  dependsOn: (role) => role !== 'HMaster',
  hit: ['DataNode'],
  fails: 'process',
  isSilent: false,
  holds: true,
  shareOfLimit: 0.1,
  followsFromSource: false,
  awaitsRestart: false,
};
const FAILS = { holds: false, shareOfLimit: 2 };

test.each<[Assumption['affects'], Partial<ServiceEvidence>, boolean]>([
  [undefined, {}, true],
  [undefined, { ...FAILS, followsFromSource: true }, true],
  [stated(statementOf({ why: '' })).affects, FAILS, false],
  [{ verdicts: 'services', roles: ['NameNode'] }, {}, true],
  [{ verdicts: 'services', roles: ['HMaster'] }, {}, false],
  [{ verdicts: 'losses', roles: ['NameNode'] }, { hit: ['NameNode'] }, true],
  [{ verdicts: 'losses', roles: ['NameNode'] }, {}, false],
  [{ verdicts: 'silences', roles: ['DataNode'] }, { isSilent: true }, true],
  [{ verdicts: 'silences', roles: ['DataNode'] }, {}, false],
  [{ verdicts: 'narrow-passes', roles: ['DataNode'] }, { shareOfLimit: 0.5 }, true],
  [{ verdicts: 'narrow-passes', roles: ['DataNode'] }, { shareOfLimit: 1 / 3 }, false],
  [{ verdicts: 'narrow-passes', roles: ['NameNode'] }, { shareOfLimit: 0.5 }, false],
  [{ verdicts: 'replacements', roles: ['DataNode'] }, { fails: 'host' }, true],
  [{ verdicts: 'replacements', roles: ['DataNode'] }, { fails: 'host', isSilent: true }, false],
  [{ verdicts: 'replacements', roles: ['DataNode'] }, {}, false],
  [{ verdicts: 'hosts' }, { fails: 'host' }, true],
  [{ verdicts: 'hosts' }, { ...FAILS, fails: 'nothing' }, true],
  [{ verdicts: 'hosts' }, FAILS, false],
  [{ verdicts: 'racks' }, { fails: 'host', isOfRack: true }, true],
  [{ verdicts: 'racks' }, { ...FAILS, fails: 'host', isOfRack: true }, false],
  [{ verdicts: 'racks' }, { fails: 'host' }, false],
  [{ verdicts: 'machine', hosts: ['a', 'b'] }, { fails: 'host' }, false],
  [{ verdicts: 'defaults' }, { shareOfLimit: 0.5 }, true],
  [{ verdicts: 'defaults' }, {}, false],
  [{ verdicts: 'defaults' }, FAILS, true],
  [{ verdicts: 'defaults' }, { ...FAILS, followsFromSource: true }, false],
  [{ verdicts: 'failures' }, FAILS, true],
  [{ verdicts: 'failures' }, {}, false],
  [{ verdicts: 'restarts' }, { ...FAILS, awaitsRestart: true }, true],
  [{ verdicts: 'restarts' }, FAILS, false],
])('%j with %j is open: %s', (affects, finding, isOpen) => {
  const assumption = { why: 'A guess.', ...(affects && { affects }) };
  expect(openAssumption([assumption], { ...QUICK_PASS, ...finding }) !== undefined).toBe(isOpen);
});

const { core, hdfs } = haKeys();
const ensemble = (...hosts: string[]) =>
  `dataDir=/z\nclientPort=2181\ntickTime=2000\ninitLimit=5\nsyncLimit=2\n${hosts.map((host, at) => `server.${at + 1}=${host}:2888:3888\n`).join('')}`;
const COMPLETE = {
  'core-site.xml': site(core),
  'hdfs-site.xml': site(hdfs),
  workers: 'ash\nelm\noak\n',
  'zoo.cfg': ensemble('ash', 'elm', 'oak'),
};
const fencing = (methods: string) => ({
  'hdfs-site.xml': site({ ...hdfs, 'dfs.ha.fencing.methods': methods }),
});
const ADDRESSES = ['10.1.0.1', '10.1.0.2', '10.1.0.3'];

test.each<[string, Texts, string[]]>([
  ['complete files', {}, []],
  ['a fencing script that is missing', fencing('shell(/opt/fence.sh)'), ['losses']],
  ['fencing as an unknown user', fencing('sshfence(ops)'), ['losses']],
  ['fencing on another port', fencing('sshfence(root:2022)'), []],
  ['two versions of a key', { 'old/zoo.cfg': ensemble('ash', 'elm') }, ['every']],
  ['two versions of a comment', { 'old/zoo.cfg': `# old\n${COMPLETE['zoo.cfg']}` }, []],
  ['an ensemble by address', { 'zoo.cfg': ensemble(...ADDRESSES) }, []],
  ['workers by address', { workers: ADDRESSES.join('\n') }, ['hosts']],
  [
    'the same with /etc/hosts',
    { workers: ADDRESSES.join('\n'), hosts: '10.1.0.1 ash\n10.1.0.2 elm\n10.1.0.3 oak\n' },
    [],
  ],
])('%s can affect %#', async (_, files, verdicts) => {
  const { assumed } = await imported({ ...COMPLETE, ...files });
  const all = assumed.map(({ affects }) => affects?.verdicts ?? 'every');
  expect(all.filter((kind) => kind !== 'none')).toEqual(verdicts);
});

test('an image that is not known may have any `zoo.cfg`', async () => {
  const affected = async (image: string) => {
    const { assumed } = await imported({
      'compose.yaml': stringify({ services: { zk: { image } } }),
    });
    return assumed.some(({ affects }) => affects?.verdicts === 'services');
  };
  expect([await affected('ours/zookeeper'), await affected('zookeeper:3.8')]).toEqual([
    true,
    false,
  ]);
});

test.each([
  [['pine', 'pine', 'fir'], 'fir zookeeper1 zookeeper2', 'pine zookeeper1 zookeeper2'],
  [['localhost', '127.0.0.1'], 'zookeeper1 zookeeper2', 'localhost zookeeper1 zookeeper2'],
])('servers on %j have a host each, and fail together', async (names, hosts, together) => {
  const { placed, guesses, plan } = await imported({ 'zoo.cfg': ensemble(...names) });
  expect([Object.keys(placed).sort().join(' '), guesses]).toEqual([hosts, []]);
  expect(plan).toMatchObject({
    assumed: [{ affects: { verdicts: 'machine', hosts: together.split(' ') } }],
  });
});

test('`zoo1.cfg` is a `zoo.cfg`', async () => {
  const { key } = await imported({ 'zoo1.cfg': ensemble('ash', 'elm', 'oak') });
  expect(key('oak', 'zoo.cfg', 'syncLimit')).toBe('2');
});

describe('what the real cluster accepts', () => {
  test('a boolean that is neither true nor false has its default', async () => {
    const { key } = await imported({
      ...COMPLETE,
      'hdfs-site.xml': site({ ...hdfs, 'dfs.permissions.enabled': 'no' }),
    });
    expect(key('ash', 'hdfs-site.xml', 'dfs.permissions.enabled')).toBe('true');
  });

  test('the class path of jobs may name any folder', async () => {
    const mapred = {
      'mapreduce.framework.name': 'yarn',
      'mapreduce.application.classpath': '/srv/lib/*',
    };
    const { key } = await imported({
      ...COMPLETE,
      'mapred-site.xml': site(mapred),
      'yarn-site.xml': site({ 'yarn.resourcemanager.hostname': 'ash' }),
    });
    expect(key('ash', 'mapred-site.xml', 'mapreduce.application.classpath')).toContain(
      'share/hadoop/mapreduce',
    );
  });

  test('the addresses in `zoo.cfg` are the servers that clients name', async () => {
    const { placed } = await imported({ ...COMPLETE, 'zoo.cfg': ensemble(...ADDRESSES) });
    expect(Object.keys(placed).sort()).toEqual(['ash', 'elm', 'oak']);
  });

  test('an address can come from a variable of `hadoop-env.sh`', async () => {
    const { placed } = await imported({
      'core-site.xml': site({ 'fs.defaultFS': `hdfs://\${env.HEAD}:8020` }),
      'hadoop-env.sh': 'export HEAD=fir\n',
      workers: 'w1\n',
    });
    expect(placed.fir).toBe('NameNode');
  });
});
