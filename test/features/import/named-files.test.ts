/** Files stand where the user's files name them, and are recognized under the names that distributions give them. */

import { expect, test } from 'vitest';
import { type Imported, imported, site } from './support.ts';

const SERVERS = [1, 2, 3].map((id) => `server.${id}=m${id}:2888:3888\n`).join('');
const STANDALONE = 'dataDir=/data\nclientPort=2181\n';
const ZOO = `${STANDALONE}initLimit=7\nsyncLimit=3\n${SERVERS}`;
const CORE = { 'core-site.xml': site({ 'fs.defaultFS': 'hdfs://nn:9000' }) };
const loginAt = (path: string) => `SERVER_JVMFLAGS="-Djava.security.auth.login.config=${path}"\n`;
const textAt = ({ plan }: Imported, host: string, path: string) =>
  plan.hosts.find(({ name }) => name === host)?.conf[path]?.text;

test('each host gets its own JAAS file, and the cluster file does not quote it', async () => {
  const cluster = await imported({
    'zoo.cfg': ZOO,
    'java.env': `BASE=/srv/zk\n${loginAt('$BASE/auth/server.login')}`,
    'old/server.login': 'outdated',
    'auth/server.login': 'for-everyone',
    'm2/zoo.cfg': ZOO,
    'm2/server.login': 'for-the-second',
  });
  expect(textAt(cluster, 'm1', '/srv/zk/auth/server.login')).toBe('for-everyone');
  expect(textAt(cluster, 'm2', '/srv/zk/auth/server.login')).toBe('for-the-second');
  expect(cluster.files.get('cluster.yaml')).not.toContain('for-everyone');
});

test('a sourced script is placed, and so is the file that it names', async () => {
  const cluster = await imported({
    'zoo.cfg': ZOO,
    'java.env': '[ -f /srv/flags.sh ] && . "/srv/flags.sh"\n',
    'flags.sh': loginAt('/srv/jaas.conf'),
    'jaas.conf': 'logins',
  });
  expect(textAt(cluster, 'm1', '/srv/jaas.conf')).toBe('logins');
});

test('a missing JAAS file is asked for', async () => {
  const { assumed } = await imported({ 'zoo.cfg': ZOO, 'java.env': loginAt('/srv/jaas.conf') });
  expect(assumed.find(({ why }) => why.includes('/srv/jaas.conf'))?.touches).toEqual(['ZooKeeper']);
});

test('an include with the path of the real host is found beside its file', async () => {
  const include = `<xi:include xmlns:xi="http://www.w3.org/2001/XInclude" href="file:///srv/more.xml"/>`;
  const cluster = await imported({
    ...CORE,
    'hdfs-site.xml': `<configuration>${include}</configuration>`,
    'more.xml': site({ 'dfs.replication': '1' }),
  });
  expect(cluster.key('nn', 'hdfs-site.xml', 'dfs.replication')).toBe('1');
});

test.each([
  ['dfs.hosts.exclude', 'w2\n', ['w1', 'w3']],
  ['dfs.hosts', 'w1\nw2\n', ['w1', 'w2']],
  ['dfs.hosts', '192.0.2.1\n192.0.2.2\n192.0.2.3\n', ['w1', 'w2', 'w3']],
])('`%s` with %j leaves the DataNodes %j', async (key, list, expected) => {
  const { placed } = await imported({
    ...CORE,
    'hdfs-site.xml': site({ [key]: '/srv/nodes.lst' }),
    'nodes.lst': list,
    workers: 'w1\nw2\nw3\n',
  });
  expect(Object.keys(placed).filter((host) => placed[host] === 'DataNode')).toEqual(expected);
});

test('a list of hosts in JSON leaves out the DataNodes that it lacks or decommissions', async () => {
  const { placed } = await imported({
    ...CORE,
    'hdfs-site.xml': site({
      'dfs.hosts': '/srv/nodes.json',
      'dfs.namenode.hosts.provider.classname':
        'org.apache.hadoop.hdfs.server.blockmanagement.CombinedHostFileManager',
    }),
    'nodes.json': '[{"hostName": "w1"}, {"hostName": "w2", "adminState": "DECOMMISSIONED"}]',
    workers: 'w1\nw2\nw3\n',
  });
  expect(Object.keys(placed).filter((host) => placed[host] === 'DataNode')).toEqual(['w1']);
});

test('`zookeeper.properties` is read and patched as `zoo.cfg`', async () => {
  const cluster = await imported({ 'zookeeper.properties': ZOO, 'java.env': 'A=1\n' });
  expect(Object.keys(cluster.placed)).toEqual(['m1', 'm2', 'm3']);
  expect(cluster.patched({ file: 'zoo.cfg', key: 'syncLimit', value: '9' })).toEqual({
    'zookeeper.properties': ZOO.replace('syncLimit=3', 'syncLimit=9'),
  });
});

test('a mounted `zookeeper.properties` is the `zoo.cfg` of its container', async () => {
  const service = `{ image: own/zookeeper, volumes: ['./kafka:/opt/kafka/config'] }`;
  const cluster = await imported({
    'compose.yaml': `services:\n  m1: ${service}\n  m2: ${service}\n  m3: ${service}\n`,
    'kafka/zookeeper.properties': ZOO,
  });
  expect(cluster.key('m2', 'zoo.cfg', 'initLimit')).toBe('7');
});

test('the sample that Kafka ships is not read beside the files of a cluster', async () => {
  const cluster = await imported({ ...CORE, 'kafka/zookeeper.properties': STANDALONE });
  expect(Object.values(cluster.placed).join()).not.toContain('QuorumPeerMain');
});
