/** The watch of a query that may mean only its own moment gives a note, and excuses a change by its cause. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

const TEMPORARY = 'check/temporary-result';

/** Returns the code of the failure, and the notes of the watch. */
async function judge(cluster: object | string, timeline: readonly object[], more = {}) {
  const { failure, result } = await play(
    { cluster, timeline, ...more },
    { executor: 'inline', strict: true },
  );
  const notes = result.vacuous.filter(({ code }) => code === TEMPORARY).map(({ why }) => why);
  return { failure: failure && (failure.by ?? failure.message), notes };
}

const CLEAN = { failure: undefined, notes: [] };
const REFUTED = { failure: 'check/result-changed', notes: [] };
const noted = (text: string) => ({ failure: TEMPORARY, notes: [expect.stringContaining(text)] });

test('a later write does not turn the watch off', async () => {
  const names = { let: { boss: 'leader QuorumPeerMain', other: 'any follower QuorumPeerMain' } };
  const cut = { fault: 'partition', between: ['boss', 'rest'] };
  const leads = { host: 'boss', run: 'zkServer.sh status', expect: { contains: 'leader' } };
  const runs = { host: 'boss', run: 'jps', expect: { contains: 'QuorumPeerMain' } };
  const write = { host: 'other', run: 'zkCli.sh create /a x', within: '1m' };

  expect(await judge('quorate/zookeeper', [cut, leads, runs, write], names)).toEqual(
    noted('exit 1'),
  );
  expect(await judge('quorate/zookeeper', [cut, runs, write], names)).toEqual(CLEAN);
});

test('a query that was retried is watched too, but only while the cluster is impaired', async () => {
  const without = { warning: 'check/harm-pending', because: 'only the watch is tested' };
  const cluster = { extends: 'quorate/zookeeper', without };
  const kill = { fault: 'kill', process: 'QuorumPeerMain', host: 'm3' };
  const timeline = [
    { host: 'c1', run: '(sleep 2; touch /flag; sleep 10; rm /flag) >/dev/null 2>&1 &' },
    { wait: '1ms' },
    { host: 'c1', run: 'ls /flag', expect: '/flag', within: '10s' },
    { host: 'c1', run: 'touch /other' },
  ];
  expect(await judge(cluster, [kill, ...timeline])).toEqual(noted('No such file'));
  expect(await judge(cluster, timeline)).toEqual(CLEAN);
});

const HDFS = { hosts: { nn: { roles: ['NameNode'] }, d1: { roles: ['DataNode'] } } };
const WRITE = { host: 'nn', run: 'touch /other' };

test('the safe mode of a start may end, unless it has replaced a manual one', async () => {
  const put = { host: 'nn', run: 'for f in a b c; do echo x | hdfs dfs -put - /$f; done' };
  const enter = { host: 'nn', run: 'hdfs dfsadmin -safemode enter' };
  const isOn = {
    host: 'nn',
    run: 'hdfs dfsadmin -safemode get',
    expect: { contains: 'ON' },
    within: '10s',
  };
  const restart = { fault: 'restart', process: 'NameNode' };

  expect(await judge(HDFS, [put, enter, restart, isOn])).toEqual(REFUTED);
  expect(await judge(HDFS, [put, enter, restart, isOn, WRITE])).toEqual(noted('Safe mode is OFF'));
  expect(await judge(HDFS, [put, enter, isOn])).toEqual(CLEAN);
  expect(await judge(HDFS, [put, restart, isOn])).toEqual(CLEAN);
  expect(await judge(HDFS, [put, restart, isOn, WRITE])).toEqual(CLEAN);

  const report = { ...isOn, run: 'hdfs dfsadmin -report', expect: { contains: 'Safe mode is ON' } };
  expect(await judge(HDFS, [put, restart, { wait: '10s' }, report])).toEqual(CLEAN);
});

test('a decommissioning may end, but excuses no other change of the report', async () => {
  const datanode = { roles: ['DataNode'] };
  const cluster = {
    hosts: { ...HDFS.hosts, d2: datanode, d3: datanode, d4: datanode },
    conf: { 'hdfs-site.xml': { 'dfs.hosts.exclude': '/root/excluded' } },
  };
  const put = { host: 'd1', run: 'echo x | hdfs dfs -put - /f' };
  const exclude = { host: 'nn', run: 'echo d1 > /root/excluded; hdfs dfsadmin -refreshNodes' };
  const report = (contains: string) => ({
    host: 'nn',
    run: 'hdfs dfsadmin -report',
    expect: { contains },
  });
  const cut = { fault: 'power-off', host: 'd4' };

  const inProgress = report('Decommission in progress');
  expect(await judge(cluster, [put, exclude, inProgress])).toEqual(CLEAN);
  const allLive = await judge(cluster, [put, cut, exclude, report('Live datanodes (4)')]);
  expect(allLive.failure).toBe('check/result-changed');
});

const YARN = {
  hosts: { m1: { roles: ['NameNode', 'DataNode', 'ResourceManager', 'NodeManager'] } },
  without: ['check/harm-pending', 'check/job-running'].map((warning) => ({
    warning,
    because: 'only the watch is tested',
  })),
};
const JOB = [
  {
    host: 'm1',
    run: 'yarn jar $HADOOP_HOME/share/hadoop/mapreduce/*-tests.jar sleep -m 1 -r 0 -mt 15000 >/dev/null 2>&1 &',
  },
  { expect: { count: 'map YarnChild', is: 1 }, within: '1m' },
];
const soon = (line: string) => ({ host: 'm1', run: `(sleep 5; ${line}) >/dev/null 2>&1 &` });
const KILL_JOB = soon(
  "yarn application -kill $(yarn application -list | grep -o '^application_[0-9_]*')",
);
const KILL_TASKS = soon('for i in $(seq 15); do pkill -9 -f YarnChil[d]; sleep 1; done');
const jps = (contains: string) => ({ host: 'm1', run: 'jps', expect: { contains } });

test('a task may leave `jps` by succeeding, but not by being killed', async () => {
  expect(await judge(YARN, [...JOB, jps('YarnChild')])).toEqual(CLEAN);
  const killed = await judge(YARN, [...JOB, KILL_TASKS, jps('YarnChild')]);
  expect(killed.failure).toBe('check/result-changed');
});

test('a task that succeeds does not excuse the exit of a daemon', async () => {
  const stop = { host: 'm1', run: '(sleep 19; hdfs --daemon stop datanode) >/dev/null 2>&1 &' };
  expect((await judge(YARN, [...JOB, stop, jps('DataNode')])).failure).toBe('check/result-changed');
});

test('a task that succeeds does not excuse the start of a daemon', async () => {
  const restart = {
    host: 'm1',
    run: 'hdfs --daemon stop datanode; (sleep 12; hdfs --daemon start datanode) >/dev/null 2>&1 &',
  };
  const isGone = { host: 'm1', run: 'jps | grep -c DataNode', exit: 1 };
  expect((await judge(YARN, [...JOB, restart, isGone])).failure).toBe('check/result-changed');
});

test('a job may finish, but not be killed', async () => {
  const isRunning = {
    host: 'm1',
    run: 'yarn application -list',
    expect: { contains: 'Sleep job' },
  };

  expect(await judge(YARN, [...JOB, isRunning])).toEqual(CLEAN);
  expect(await judge(YARN, [...JOB, KILL_JOB, isRunning])).toEqual(REFUTED);
});

test('a job may not be killed before it has a process', async () => {
  const noRoom = { fault: 'kill', process: 'NodeManager' };
  const isAccepted = { expect: { application: 'Sleep job', is: 'ACCEPTED' }, within: '1m' };
  const isListed = { host: 'm1', run: 'yarn application -list', expect: { contains: 'Sleep job' } };

  expect(await judge(YARN, [noRoom, JOB[0]!, isAccepted, KILL_JOB, isListed])).toEqual(REFUTED);
});

const ABOUT_THE_JOB = [
  { run: 'mapred job -list', expect: { contains: 'RUNNING' } },
  { run: 'curl -s m1:8088/ws/v1/cluster/metrics', expect: { contains: '"appsRunning":1' } },
  { run: 'hdfs dfs -ls -R /tmp | grep -c job.jar', expect: '1' },
  { run: "yarn node -list | awk '/RUNNING/ { print $4 }'", expect: '2' },
];

test.each(ABOUT_THE_JOB)('the success of a job may change any query: $run', async (query) => {
  expect(await judge(YARN, [...JOB, { host: 'm1', ...query }])).toEqual(CLEAN);
});

test.each(ABOUT_THE_JOB.slice(0, 2))('the failure of a job may not: $run', async (query) => {
  const isRunning = { host: 'm1', ...query };

  for (const end of [KILL_JOB, KILL_TASKS])
    expect((await judge(YARN, [...JOB, end, isRunning])).failure).toBe('check/result-changed');
});

test('a job may succeed at the second attempt of a task', async () => {
  const isRunning = { host: 'm1', ...ABOUT_THE_JOB[0] };
  const failAttempt = soon('pkill -9 -f YarnChil[d]');

  expect(await judge(YARN, [...JOB, failAttempt, isRunning])).toEqual(CLEAN);
});

test('a job that succeeds excuses no change that also happens without it', async () => {
  const flag = { host: 'm1', run: 'touch /flag; (sleep 18; rm /flag) >/dev/null 2>&1 &' };
  const isThere = { host: 'm1', run: 'ls /flag' };

  expect((await judge(YARN, [...JOB, flag, isThere])).failure).toBe('check/result-changed');
});
