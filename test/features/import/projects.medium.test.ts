/** A whole project has more than its cluster's files: other products, helper scripts, and the files of clients. */

import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { haKeys, type Imported, imported, site } from './support.ts';

const { core, hdfs } = haKeys();
const HA = { 'conf/core-site.xml': site(core), 'conf/hdfs-site.xml': site(hdfs) };
const daemon = (name: string) => ({
  image: 'apache/hadoop:3.3.6',
  command: `hdfs ${name}`,
  volumes: ['./conf:/opt/hadoop/etc/hadoop'],
});
const SERVICES = { ash: daemon('namenode'), elm: daemon('namenode'), oak: daemon('datanode') };
const doubts = ({ assumed }: Imported) =>
  assumed.filter(({ affects }) => (affects?.verdicts ?? 'hosts') === 'hosts').map(({ why }) => why);

test.each([
  ['docker compose -f compose.yaml exec -d -u hdfs ash hdfs zkfc', true],
  ['docker exec -it ash bash -c "hdfs zkfc -formatZK; hdfs --daemon start zkfc"', true],
  ['for nn in ash elm; do\n  docker exec "$nn" hadoop-daemon.sh start zkfc\ndone', true],
  ['docker exec ash hdfs zkfc -formatZK', false],
  ['docker exec ash hdfs --daemon stop zkfc', false],
  ['docker exec ash pgrep -f zkfc', false],
  ['docker exec elm hdfs zkfc', false],
  ['echo "Now type: docker exec ash hdfs zkfc"', false],
])('%j starts a failover controller on ash: %s', async (script, isStarted) => {
  const compose = stringify({ services: SERVICES });
  const { placed } = await imported({ ...HA, 'compose.yaml': compose, 'up.sh': script });
  expect(placed.ash?.includes('DFSZKFailoverController')).toBe(isStarted);
});

test('a service on each node of a swarm is a guessed number of hosts, and no doubt about the others', async () => {
  const services = { ...SERVICES, oak: { ...SERVICES.oak, deploy: { mode: 'global' } } };
  const cluster = await imported({ ...HA, 'compose.yaml': stringify({ services }) });
  expect(doubts(cluster)).toEqual([]);
  expect(cluster.guesses).toContainEqual(
    expect.objectContaining({ kind: 'hosts', hosts: ['oak'] }),
  );
});

test.each([
  ['oozie/conf/hadoop-conf', false],
  ['spark-3.5.1/conf', false],
  ['hadoop-spark/conf', true],
  ['staging', true],
])('another `hdfs-site.xml` in %s may be that of the daemons: %s', async (folder, isRival) => {
  const other = { [`${folder}/hdfs-site.xml`]: site({ 'dfs.replication': '1' }) };
  const { assumptions } = await imported({ ...HA, ...other });
  expect(assumptions.join().includes('different files with the same name')).toBe(isRival);
});

test('workers that are made up are not suspected to be the hosts behind addresses', async () => {
  const keys = haKeys('192.0.2.1', '192.0.2.2', '192.0.2.3');
  const files = { 'core-site.xml': site(keys.core), 'hdfs-site.xml': site(keys.hdfs) };
  expect(doubts(await imported(files))).toEqual([]);
});

test('a `zoo.cfg` with none of the servers that clients name may be that of another cluster', async () => {
  const servers = [1, 2, 3].map((id) => `server.${id}=z${id}:2888:3888\n`).join('');
  const files = { ...HA, 'zoo.cfg': `dataDir=/d\n${servers}` };
  expect(doubts(await imported(files))).toEqual([expect.stringContaining('`z1`')]);
  const hosts = '192.0.2.1 z1 ash\n192.0.2.2 z2 elm\n192.0.2.3 z3 oak\n';
  expect(doubts(await imported({ ...files, hosts }))).toEqual([]);
});

test('a placeholder that is the name of a listed host needs no value', async () => {
  const components = [{ name: 'NAMENODE' }, { name: 'DATANODE' }];
  const configurations = [{ 'core-site': { 'fs.defaultFS': 'hdfs://%HOSTGROUP::all%:8020' } }];
  const { placed } = await imported({
    'blueprint.json': JSON.stringify({
      configurations,
      host_groups: [{ name: 'all', components }],
    }),
    'hosts.json': JSON.stringify({ host_groups: [{ name: 'all', hosts: [{ fqdn: 'NODE1' }] }] }),
    'fill.sh': 'sed -i "s/NODE1/$1/" hosts.json',
  });
  expect(placed).toEqual({ NODE1: 'DataNode NameNode' });
});

test.each([
  ['ash:8480', 'elm:8480', true],
  ['0.0.0.0:8480', '0.0.0.0:8480', false],
])(
  'with the own address %s in shared files, another host listens on %s',
  async (value, own, isDoubted) => {
    const key = 'dfs.journalnode.http-address';
    const cluster = await imported({
      ...HA,
      'conf/hdfs-site.xml': site({ ...hdfs, [key]: value }),
    });
    expect(cluster.key('elm', 'hdfs-site.xml', key)).toBe(own);
    expect(cluster.assumed.some(({ affects }) => affects?.verdicts === 'losses')).toBe(isDoubted);
  },
);

test('a switch of ZooKeeper that is neither `yes` nor `no` stays as it is written', async () => {
  const { key } = await imported({ 'zoo.cfg': 'dataDir=/d\nskipACL=true\n' });
  expect(key('m1', 'zoo.cfg', 'skipACL')).toBe('true');
});
