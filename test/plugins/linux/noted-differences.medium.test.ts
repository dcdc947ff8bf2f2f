/** Commands that succeed here, but may give another result on a real host, have a note. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

async function notesOf(timeline: object[], cluster: object = { hosts: ['m1'] }): Promise<string> {
  const run = await play({ cluster, timeline }, { executor: 'inline' });
  run.expectPassed();
  return JSON.stringify([run.result.vacuous, run.result.caveats]);
}

const step = (run: string, more: object = {}) => ({ host: 'm1', run, ...more });

test('scp is noted where the remote user lacks the permission', async () => {
  const prepare = step('mkdir /tmp/tree; echo 1 > /tmp/secret; chmod 600 /tmp/secret');
  const notesOfCopy = (operands: string) => notesOf([prepare, step(`scp -r ${operands}`)]);

  expect(await notesOfCopy('/tmp/secret hdfs@m1:/etc')).toContain('access to /etc/secret');
  expect(await notesOfCopy('/tmp/tree hdfs@m1:/etc')).toContain('access to /etc/tree');
  expect(await notesOfCopy('hdfs@m1:/tmp/secret .')).toContain('access to /tmp/secret');
  expect(await notesOfCopy('/tmp/secret /tmp/tree hdfs@m1:')).not.toContain('access to');
  expect(await notesOfCopy('/tmp/secret m1:/etc')).not.toContain('access to');
});

test('sudo is noted only on a host with rules, and not for root', async () => {
  const addRule = step('mkdir -p /etc/sudoers.d; echo "hdfs ALL=/bin/ls" > /etc/sudoers.d/hdfs');
  const sudo = step('su hdfs -c "sudo true"');

  expect(await notesOf([sudo, addRule, step('sudo true')])).not.toContain('sudoers policy');
  expect(await notesOf([addRule, sudo])).toContain('sudoers policy');
});

test('a typed ssh password and a host in AllowUsers are noted', async () => {
  const notes = await notesOf([
    step('echo AllowUsers root@10.9.9.9 >> /etc/ssh/sshd_config; systemctl restart sshd'),
    step('rm ~/.ssh/id_rsa; sleep 1'),
    { host: 'm1', terminal: 'a', type: 'ssh m1 true' },
    { host: 'm1', terminal: 'a', type: 'wrong' },
    step('sleep 1'),
  ]);

  expect(notes).toContain('checking an ssh password');
  expect(notes).toContain('AllowUsers USER@HOST');
});

test('a pattern that matches zkCli.sh but not its JVM is noted', async () => {
  const cluster = { plugins: ['zookeeper'], hosts: { m1: { roles: ['QuorumPeerMain'] } } };
  const notesOfKill = (pattern: string) =>
    notesOf(
      [{ host: 'm1', terminal: 'a', type: 'zkCli.sh' }, step(`pkill -f ${pattern}`)],
      cluster,
    );

  expect(await notesOfKill('zkCli.sh')).toContain('separate JVM');
  expect(await notesOfKill('ZooKeeperMain')).not.toContain('separate JVM');
});

test('mntr is noted with the Prometheus provider', async () => {
  const provider = 'org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider';
  const zooCfg = {
    dataDir: '/data/zk',
    'metricsProvider.className': provider,
    '4lw.commands.whitelist': '*',
  };
  const cluster = { hosts: ['m1'], conf: { 'zoo.cfg': zooCfg } };

  expect(await notesOf([step('echo srvr | nc m1 2181')], cluster)).not.toContain('Prometheus');
  expect(await notesOf([step('echo mntr | nc m1 2181')], cluster)).toContain('Prometheus');
});

test('a signal to the pid of zkCli.sh is noted', async () => {
  const cluster = { plugins: ['zookeeper'], hosts: { m1: { roles: ['QuorumPeerMain'] } } };
  const start = step('sleep 60 | zkCli.sh > /dev/null & sleep 2');
  const notesOfKill = (command: string) => notesOf([start, step(command)], cluster);

  expect(await notesOfKill('kill -9 $!')).toContain('separate JVM');
  expect(await notesOfKill('echo $! | xargs kill')).toContain('separate JVM');
  expect(await notesOfKill('kill -0 $!; kill %1')).not.toContain('separate JVM');
});

test('a pid of zkCli.sh leaves the run UNKNOWN, unless it is known to stand for the JVM', async () => {
  const cluster = { plugins: ['zookeeper'], hosts: { m1: { roles: ['QuorumPeerMain'] } } };
  const isDoubted = async (pids: string) => {
    const saving = pids.includes('/tmp/pid') ? 'echo $! > /tmp/pid' : '';
    const start = step(`bash -c 'sleep 60 | zkCli.sh > /dev/null & ${saving}'; sleep 2`);
    const timeline = [start, step(`kill -9 $(${pids})`)];
    const { result } = await play({ cluster, timeline }, { executor: 'inline' });
    return result.caveats!.some(({ doubt }) => doubt);
  };

  expect(await isDoubted('cat /tmp/pid')).toBe(true);
  expect(await isDoubted("ps -ef | awk '/[z]kCli/ { print $2 }'")).toBe(true);
  expect(await isDoubted('jps > /dev/null; cat /tmp/pid')).toBe(true);
  expect(await isDoubted('pgrep -f ZooKeeperMain')).toBe(false);
  expect(await isDoubted("jps | awk '/ZooKeeperMain/ { print $1 }'")).toBe(false);
});
