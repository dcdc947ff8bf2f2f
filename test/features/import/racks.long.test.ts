/** Topology scripts are run, so their racks are those that a NameNode would learn. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { unrackedDaemons } from '../../../features/import/index.ts';
import { readUserCluster, type UserCluster } from '../../../features/trials/target.ts';
import { folderWith, imported, site, type Texts } from './support.ts';

const HOSTS = '10.0.1.1 ash\n10.0.1.2 w1\n10.0.2.3 w2\n';
const RACKS = { ash: '/a', w1: '/a', w2: '/b' };
const BY_NAME =
  '#!/bin/sh\ncase $1 in ash|w1) echo /a;; w2) echo /b;; *) echo /default-rack;; esac\n';
const BY_ADDRESS = '#!/bin/sh\ncase $1 in 10.0.1.*) echo /a;; *) echo /b;; esac\n';

async function withScript(script: string, more: Texts = {}) {
  const found = await imported({
    'core-site.xml': site({
      'fs.defaultFS': 'hdfs://ash',
      'net.topology.script.file.name': '/etc/hadoop/where.sh',
    }),
    'hdfs-site.xml': site({ 'dfs.replication': '2' }),
    workers: 'w1\nw2\n',
    'where.sh': script,
    ...more,
  });
  return {
    ...found,
    racks: Object.fromEntries(
      found.hosts.flatMap(({ name, rack }) => (rack ? [[name, rack]] : [])),
    ),
    doubts: found.assumed.filter(({ affects }) => affects?.verdicts === 'racks'),
  };
}

test.each([
  ['patterns', BY_ADDRESS, {}],
  ['arithmetic', '#!/bin/bash\nr=(- a b)\necho "/${r[$(echo $1 | cut -d. -f3)]}"\n', {}],
  [
    'a table beside it',
    `#!/bin/sh\nawk -F, -v h=$1 '$1 == h { print $2 }' "$(dirname "$0")/racks.csv"\n`,
    { 'racks.csv': '10.0.1.1,/a\n10.0.1.2,/a\n10.0.2.3,/b\n' },
  ],
  [
    'a table elsewhere',
    `#!/bin/bash
DIR=/srv/net
[ -f $DIR/our.data ] || { echo /default-rack; exit; }
for turn in 1 2; do exec< \${DIR}/our.data; [ $turn = 2 ] || read skipped; done
while read line; do words=($line); [ "\${words[0]}" = "$1" ] && echo -n "/\${words[1]} "; done
exit 0\n`,
    { 'our.data': '10.0.1.1 a\n10.0.1.2 a\n10.0.2.3 b\n' },
  ],
])('a script with %s tells the rack of each address', async (_, script, more) => {
  const { racks, doubts, assumptions } = await withScript(script, { hosts: HOSTS, ...more });
  expect([racks, doubts], assumptions.join()).toEqual([RACKS, []]);
});

test.each<Texts>([{}, { hosts: HOSTS }])(
  'racks by name are tried, with a doubt, since a NameNode passes addresses: %#',
  async (more) => {
    const { racks, doubts } = await withScript(BY_NAME, more);
    expect([racks, doubts.length]).toEqual([RACKS, 1]);
  },
);

test('a host that the script does not know is in no rack, and is a doubt', async () => {
  const script = BY_NAME.replace('ash|w1', '10.0.1.2').replace('w2', '10.0.2.3');
  const { racks, hosts } = await withScript(script, { hosts: HOSTS });
  expect(racks).toEqual({ w1: '/a', w2: '/b' });
  expect(unrackedDaemons(hosts)).toMatchObject([{ why: expect.stringContaining('`ash`') }]);
});

test.each([
  ['needs addresses that the source lacks', BY_ADDRESS, '/etc/hosts'],
  ['is in Python', '#!/usr/bin/python\nracks = {"w1": "/a", "w2": "/b"}\n', 'no shell script'],
  ['needs another program', '#!/bin/sh\ninventory $1 || echo /$1\n', '`inventory`'],
])('a script that %s gives no racks, and the import says why', async (_, script, why) => {
  const { racks, assumptions } = await withScript(script);
  expect(racks).toEqual({});
  expect(assumptions.join('\n')).toContain(why);
});

test('a table of a cluster manager does not count beside a script that does not read it', async () => {
  const table = { 'topology.map': '<node name="w1" rack="/default"/>' };
  expect((await withScript(BY_ADDRESS, { hosts: HOSTS, ...table })).racks).toEqual(RACKS);
});

test.each([
  ['old/where.sh', BY_ADDRESS, 0],
  ['old/where.sh', BY_ADDRESS.replace('1.*', '1.1'), 1],
])('a second script %s is a doubt if it differs: %#', async (path, text, count) => {
  const { doubts } = await withScript(BY_ADDRESS, { hosts: HOSTS, [path]: text });
  expect(doubts.filter(({ why }) => why.includes(path))).toHaveLength(count);
});

test('two different tables of one name are a doubt', async () => {
  const table = '10.0.1.1 /a\n10.0.1.2 /a\n10.0.2.3 /b\n';
  const { doubts } = await withScript('#!/bin/sh\ngrep $1 /srv/our.data | cut -d" " -f2\n', {
    hosts: HOSTS,
    'our.data': table,
    'old/our.data': table.replace('/a', '/b'),
  });
  expect(doubts).toMatchObject([{ why: expect.stringContaining('`old/our.data`') }]);
});

const TABLE = { 'net.topology.table.file.name': '/etc/hadoop/racks.txt' };
const MAPPED = {
  ...TABLE,
  'net.topology.node.switch.mapping.impl': 'org.apache.hadoop.net.TableMapping',
};
const PYTHON = { 'net.topology.script.file.name': '/etc/hadoop/where.py' };
const ADDRESSES = '10.0.1.1 /a\n10.0.1.2 /a\n10.0.2.3 /b\n';
const NAMES = 'ash /a\nw1 /a\nw2 /b\n';
const CORRECTED = 'hosts: { ash: { rack: /a }, w1: { rack: /a }, w2: { rack: /b } }';

test.each<[string, Texts, Texts, string, 'known' | 'warned' | 'doubted']>([
  ['a table', MAPPED, { hosts: HOSTS, 'racks.txt': ADDRESSES }, '', 'known'],
  ['a table without its class', TABLE, { hosts: HOSTS, 'racks.txt': ADDRESSES }, '', 'warned'],
  ['a table of names', MAPPED, { hosts: HOSTS, 'racks.txt': NAMES }, '', 'warned'],
  ['a table of unknown addresses', MAPPED, { 'racks.txt': NAMES + ADDRESSES }, '', 'doubted'],
  ['an unread table', {}, { 'topology_mappings.data': NAMES.replaceAll(' ', '=') }, '', 'warned'],
  ['a script only for YARN', {}, { 'yarn-site.xml': site(PYTHON) }, CORRECTED, 'warned'],
  ['corrections and no keys', {}, {}, CORRECTED, 'warned'],
  ['corrections and a missing table', MAPPED, {}, CORRECTED, 'doubted'],
  ['corrections and a script in Python', PYTHON, {}, CORRECTED, 'doubted'],
])('with %s, hosts have their racks and the keys stay', async (_, keys, files, corrections, is) => {
  const core = { 'fs.defaultFS': 'hdfs://ash', ...keys };
  const folder = folderWith({
    'core-site.xml': site(core),
    workers: 'w1\nw2\n',
    'cluster.yaml': `source: .\n${corrections}`,
    ...files,
  });
  const { cluster, assumed } = (await readUserCluster(join(folder, 'cluster.yaml'))) as UserCluster;
  const servers = cluster.model.hosts.filter(({ roles }) => roles.length > 0);
  expect(Object.fromEntries(servers.map(({ name, rack }) => [name, rack]))).toEqual(RACKS);
  if (keys !== PYTHON) expect(servers[0]!.conf['core-site.xml']!.keys).toEqual(core);
  expect({
    warned: cluster.warnings.some(({ code }) => code.includes('rack')),
    doubted: assumed.some(({ affects }) => affects?.verdicts === 'racks'),
  }).toEqual({ warned: is === 'warned', doubted: is === 'doubted' });
});
