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
const noted = (text: string) => ({ failure: undefined, notes: [expect.stringContaining(text)] });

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

test('the safe mode of a start gets a note, and a manual one does not', async () => {
  const put = { host: 'nn', run: 'for f in a b c; do echo x | hdfs dfs -put - /$f; done' };
  const enter = { host: 'nn', run: 'hdfs dfsadmin -safemode enter' };
  const isOn = {
    host: 'nn',
    run: 'hdfs dfsadmin -safemode get',
    expect: { contains: 'ON' },
    within: '10s',
  };
  const restart = { fault: 'restart', process: 'NameNode' };

  expect(await judge(HDFS, [put, enter, restart, isOn])).toEqual(noted('Safe mode is OFF'));
  expect(await judge(HDFS, [put, enter, isOn])).toEqual(CLEAN);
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
const jps = (contains: string) => ({ host: 'm1', run: 'jps', expect: { contains } });

test('a task may leave `jps` by succeeding, but not by being killed', async () => {
  expect(await judge(YARN, [...JOB, jps('YarnChild')])).toEqual(CLEAN);
  const killed = await judge(YARN, [...JOB, soon('pkill -9 -f YarnChil[d]'), jps('YarnChild')]);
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

test('a job may finish, but one that is killed gets a note', async () => {
  const isRunning = {
    host: 'm1',
    run: 'yarn application -list',
    expect: { contains: 'Sleep job' },
  };
  const kill = soon(
    "yarn application -kill $(yarn application -list | grep -o '^application_[0-9_]*')",
  );

  expect(await judge(YARN, [...JOB, isRunning])).toEqual(CLEAN);
  expect(await judge(YARN, [...JOB, kill, isRunning])).toEqual(noted('Sleep job'));
});
