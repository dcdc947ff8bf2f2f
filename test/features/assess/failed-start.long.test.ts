/** A service that does not start fails the assessment only if a rule of the real software explains it. */

import { expect, test } from 'vitest';
import { ONE_REPLICA, PLAIN_HDFS, project, SMALL_HA, zooCfg } from './project.ts';

const ZOO = zooCfg(['ash', 'elm', 'oak']);

test('a file that only the real hosts may have is no failure, and the experiment finds its key', async () => {
  const here = project({
    'cluster.yaml': 'plugins: [zookeeper]\nhosts: [ash, elm, oak]\nconf: etc\n',
    'etc/zoo.cfg': ZOO,
    'etc/java.env': 'export SERVER_JVMFLAGS=-Djava.security.auth.login.config=/srv/login\n',
  });
  const { stdout, code } = await here.run('assess', 'cluster.yaml', '-j', '1');
  expect(stdout).toMatch(/UNKNOWN .*ZooKeeper could not be simulated/);
  expect(stdout).toContain('/srv/login');
  expect(stdout).toContain('without `SERVER_JVMFLAGS` (java.env)');
  expect(stdout).not.toMatch(/does not work|fails even without/);
  expect(code).toBe(1);
});

test.each([
  ['Java', { 'etc/zoo.cfg': ZOO, 'etc/java.env': 'export JVMFLAGS=-Xmx4gb\n' }],
  ['ZooKeeper', { 'etc/zoo.cfg': ZOO.replace('syncLimit=5', '') }],
  ['a NameNode', { ...PLAIN_HDFS, 'etc/hdfs-site.xml': { 'dfs.namenode.replication.min': '0' } }],
  [
    'a DataNode',
    { ...PLAIN_HDFS, 'etc/hdfs-site.xml': { 'dfs.datanode.failed.volumes.tolerated': '1' } },
  ],
])('a value that %s is known to refuse is a failure', async (_, files) => {
  const { stdout } = await project(files).run('assess', 'etc', '-j', '1');
  expect(stdout).toMatch(/FAIL .*does not work/);
});

test('an ensemble without a port for clients is a failure, although no log says so', async () => {
  const here = project({ 'etc/zoo.cfg': ZOO.replace('clientPort=2181', '') });
  const { stdout } = await here.run('assess', 'etc', '-j', '1');
  expect(stdout).toMatch(/FAIL .*ZooKeeper does not work/);
  expect(stdout).toContain('Add `clientPort=2181`');
});

test.each([
  ['sshell(/bin/true)', true],
  ['sshfence shell(/bin/true)', true],
  ['com.example.PowerSwitch(rack1)', false],
  ['powershell(NameNode)', false],
])('the fencing method `%s` is known to be a mistake: %s', async (method, isMistake) => {
  const { stdout, stderr } = await project({
    ...SMALL_HA,
    'cluster.yaml': 'plugins: [hdfs-ha]\nhosts: [ash, elm, oak, w1]\nconf: etc\n',
    'etc/hdfs-site.xml': { ...ONE_REPLICA, 'dfs.ha.fencing.methods': method },
  }).run('validate', 'cluster.yaml');
  expect((stdout + stderr).includes('hadoop-common/unknown-fencing')).toBe(isMistake);
});

test('a misspelt fencing method is a failure', async () => {
  const { broken } = await project({
    ...SMALL_HA,
    'etc/hdfs-site.xml': { ...ONE_REPLICA, 'dfs.ha.fencing.methods': 'sshell(/bin/true)' },
  }).assess('etc', '--only', 'QuorumPeerMain is killed', '--no-advice');
  expect(broken[0]?.keys.join()).toContain('`sshell` is not a fencing method');
  expect(broken[0]?.isNotSimulated).toBeUndefined();
});

test('the experiment finds the key that keeps the clients of running daemons out', async () => {
  const { broken } = await project({
    'etc/zoo.cfg': zooCfg(['ash', 'elm', 'oak'], 'syncLimit=5\nclientPortAddress=127.0.0.1'),
  }).assess('etc');
  expect(broken).toMatchObject([
    { why: "its clients' requests fail", blockingKeys: [{ key: 'clientPortAddress' }] },
  ]);
});
