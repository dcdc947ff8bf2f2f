/** Where a real YARN holds back or fails a job, a run either does so too or gets a note. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

type Fields = Readonly<Record<string, unknown>>;

const JARS = '$HADOOP_HOME/share/hadoop/mapreduce';
const sleepJob = (ms = 1) =>
  `yarn jar ${JARS}/hadoop-mapreduce-client-jobclient-*-tests.jar sleep -m 1 -r 0 -mt ${ms}`;
const sh = (run: string, rest: Fields = {}): Fields => ({ host: 'm1', run, ...rest });
const ROLES = ['NameNode', 'DataNode', 'NodeManager'];

async function notesOf(cluster: Fields, timeline: readonly Fields[] = [sh(sleepJob())]) {
  const hosts = { m1: { roles: [...ROLES, 'ResourceManager'] } };
  const run = await play({ cluster: { hosts, ...cluster }, timeline } as Parameters<
    typeof play
  >[0]);
  run.expectPassed();
  return (run.result.caveats ?? []).map(({ name }) => name);
}

const yarnSite = (keys: Fields): Fields => ({ conf: { 'yarn-site.xml': keys } });

/** The node has 8 GB. A job needs 2 GB for its ApplicationMaster and 1 GB for its task. */
function queueOf(percent: number, more: Fields = {}): Fields {
  const keys = Object.entries({
    'root.queues': 'default,other',
    'root.default.capacity': percent,
    'root.other.capacity': 100 - percent,
    ...more,
  }).map(([name, value]) => [`yarn.scheduler.capacity.${name}`, value]);
  return { conf: { 'capacity-scheduler.xml': Object.fromEntries(keys) } };
}

test.each([
  [25, {}, []],
  [10, {}, ['the user limit of root.default']],
  [10, { 'root.default.user-limit-factor': 4 }, []],
  [25, { 'root.default.maximum-capacity': 30 }, ['the maximum capacity of root.default']],
])('a job in a queue of %i percent with %j notes %j', async (percent, more, expected) => {
  expect(await notesOf(queueOf(percent, more))).toEqual(expected);
});

test("a second ApplicationMaster beyond its queue's share gets a note", async () => {
  const cluster = queueOf(50, { 'maximum-am-resource-percent': 0.5 });
  const notes = await notesOf(cluster, [sh(`${sleepJob()} & ${sleepJob()}; wait`)]);
  expect(notes).toContain('the ApplicationMaster limit of root.default');
});

test.each([
  ['3.3.6', { 'yarn.nodemanager.resource.memory.enforced': false }, true],
  ['2.10.2', {}, true],
  ['2.10.2', { 'yarn.nodemanager.vmem-pmem-ratio': 4 }, false],
])('on %s with %j, a task is near its memory limit: %s', async (hadoop, keys, isNoted) => {
  const notes = await notesOf({ software: { hadoop }, ...yarnSite(keys) });
  expect(notes.includes("a container's full virtual memory")).toBe(isNoted);
});

test.each([
  ['mapreduce.map.java.opts', true],
  ['yarn.app.mapreduce.am.command-opts', false],
])('a container that is killed for the heap in %s may be spared: %s', async (key, isNoted) => {
  const conf = {
    'yarn-site.xml': { 'yarn.nodemanager.resource.memory.enforced': false },
    'mapred-site.xml': { [key]: '-Xmx4g', 'mapreduce.map.memory.mb': 1_024 },
  };
  const notes = await notesOf({ conf }, [sh(sleepJob(60_000), { exit: 1 })]);
  expect(notes.includes('when the virtual memory of a task is measured')).toBe(isNoted);
});

test('a third-party service and a container that cannot be stored get notes', async () => {
  const cluster = yarnSite({
    'yarn.nodemanager.aux-services': 'mapreduce_shuffle,spark',
    'yarn.nodemanager.aux-services.spark.class': 'org.apache.spark.network.yarn.YarnShuffleService',
    'yarn.nodemanager.address': '0.0.0.0:45454',
    'yarn.nodemanager.recovery.enabled': true,
    'yarn.nodemanager.recovery.dir': '/state',
  });
  const notes = await notesOf(cluster, [sh(`rm -r /state; ${sleepJob()} &`), { wait: '10s' }]);
  expect(notes).toContain('yarn.nodemanager.aux-services.spark.class');
  expect(notes).toContain('the failure of a container that cannot be stored');
});

test('a history directory that cannot be created gets a note', async () => {
  const keys = {
    'mapreduce.jobhistory.address': 'm1:10020',
    'mapreduce.jobhistory.intermediate-done-dir': '/file/history',
  };
  const notes = await notesOf({ conf: { 'mapred-site.xml': keys } }, [
    sh('hdfs dfs -mkdir /file && hdfs dfsadmin -setQuota 1 /file'),
    sh(sleepJob()),
  ]);
  expect(notes).toEqual(['the failure of a job without a history directory']);
});

test('the logs of a job are deleted when they expire', async () => {
  const count = 'ls $HADOOP_HOME/logs/userlogs | wc -l';
  await notesOf(yarnSite({ 'yarn.nodemanager.log.retain-seconds': 20 }), [
    sh(sleepJob()),
    sh(`sleep 15; ${count}`, { expect: '1' }),
    sh(`sleep 20; ${count}`, { expect: '0' }),
  ]);
});

test('a failover of an ApplicationMaster while a name does not resolve gets a note', async () => {
  const hosts = {
    m1: { roles: [...ROLES, 'QuorumPeerMain'] },
    'r[1:3]': { roles: ['ResourceManager'] },
  };
  const notes = await notesOf({ hosts }, [
    sh(`${sleepJob(90_000)} &`),
    { wait: '40s' },
    { fault: 'unresolvable', host: 'active ResourceManager' },
    { fault: 'kill', process: 'ResourceManager', host: 'active ResourceManager' },
    { wait: '5s' },
  ]);
  expect(notes).toEqual(["the lookups at an ApplicationMaster's failover"]);
});

test('without a JobHistoryServer, a history directory that cannot be created gets a note', async () => {
  const keys = { 'mapreduce.jobhistory.intermediate-done-dir': '/file/history' };
  const notes = await notesOf({ conf: { 'mapred-site.xml': keys } }, [
    sh(`hdfs dfs -mkdir /file && hdfs dfsadmin -setQuota 1 /file && ${sleepJob()}`),
  ]);
  expect(notes).toEqual(['the failure of a job without a history directory']);
});

test('cores count for the limits of a queue, and a factor of -1 lifts none in 3.3.6', async () => {
  const cluster = queueOf(50, {
    'resource-calculator': 'org.apache.hadoop.yarn.util.resource.DominantResourceCalculator',
    'root.default.maximum-capacity': 50,
    'root.default.user-limit-factor': -1,
  });
  const job = sleepJob().replace(' -m ', ' -Dmapreduce.map.cpu.vcores=4 -m ');
  expect(await notesOf(cluster, [sh(job)])).toEqual([
    'the user limit of root.default',
    'the maximum capacity of root.default',
  ]);
});

test.each([
  ['true', []],
  [': > /store/FSRMStateRoot/EpochNode', ['the checksum error of a local state store']],
])('after `%s`, a local store notes %j', async (command, expected) => {
  const cluster = yarnSite({
    'yarn.resourcemanager.recovery.enabled': true,
    'yarn.resourcemanager.fs.state-store.uri': 'file:///store',
  });
  const without = [{ invariant: 'yarn-ha/*', because: 'the epoch is lost on purpose' }];
  const restart = `yarn --daemon stop resourcemanager; ${command}; yarn --daemon start resourcemanager`;
  const run = await play({
    cluster: { hosts: { m1: { roles: ['ResourceManager', 'NodeManager'] } }, ...cluster },
    without,
    timeline: [sh(restart), { wait: '5s' }],
  } as Parameters<typeof play>[0]);
  expect((run.result.caveats ?? []).map(({ name }) => name)).toEqual(expected);
});

test('a finished map on a node that has left gets a note while a reduce runs', async () => {
  const hosts = { m1: { roles: [...ROLES, 'ResourceManager'] }, m2: { roles: ['NodeManager'] } };
  const stopIfNoMaster = 'jps | grep MRAppMaster || yarn --daemon stop nodemanager';
  const keys = { 'yarn.nm.liveness-monitor.expiry-interval-ms': 10_000 };
  const notes = await notesOf({ hosts, ...yarnSite(keys) }, [
    sh(`${sleepJob().replace('-m 1 -r 0', '-m 4 -r 1 -rt 200000')} &`),
    { wait: '40s' },
    sh(stopIfNoMaster),
    sh(stopIfNoMaster, { host: 'm2' }),
    { wait: '20s' },
  ]);
  expect(notes).toEqual(['the rerun of maps from an unusable node']);
});

test.each([
  ['get', 'ProxyCARoot/caCert', false],
  ['set', 'ProxyCARoot/caCert x', true],
  ['create', 'RMDTSecretManagerRoot/RMDTMasterKeysRoot/DelegationKey_9 x', true],
])('`%s` of the stored secret %s gets a note: %s', async (command, rest, isNoted) => {
  const hosts = {
    m1: { roles: ['QuorumPeerMain', 'ResourceManager', 'NodeManager'] },
    m2: { roles: ['ResourceManager'] },
  };
  const notes = await notesOf({ hosts }, [
    sh(`zkCli.sh ${command} /rmstore/ZKRMStateRoot/${rest}`),
  ]);
  expect(notes).toEqual(isNoted ? ["the parsing of YARN's stored secrets"] : []);
});

test.each([
  ['yarn node -list; curl m1:8088/ws/v1/cluster/nodes?states=LOST', false],
  ['yarn node -list -showDetails', true],
  ['curl m1:8088/ws/v1/cluster/nodes', true],
])('`%s` shows an unmeasured utilization: %s', async (command, isNoted) => {
  const hosts = { m1: { roles: ['ResourceManager', 'NodeManager'] } };
  const notes = await notesOf({ hosts }, [sh(command)]);
  expect(notes).toEqual(isNoted ? ["a node's utilization"] : []);
});

test.each([
  'hdfs dfs -touchz $STAGING/history',
  'hdfs dfs -mkdir $STAGING/history && hdfs dfsadmin -setQuota 2 $STAGING/history',
])('after `%s`, a job of root lacks the default history directory', async (command) => {
  const notes = await notesOf({}, [
    sh(`STAGING=/tmp/hadoop-yarn/staging; hdfs dfs -mkdir -p $STAGING && ${command}`),
    sh(sleepJob()),
  ]);
  expect(notes).toEqual(['the failure of a job without a history directory']);
});

test('a job of root needs the default history directory below its own staging directory', async () => {
  const keys = { 'yarn.app.mapreduce.am.staging-dir': '/jobs' };
  const notes = await notesOf({ conf: { 'mapred-site.xml': keys } }, [
    sh(`hdfs dfs -mkdir /jobs && hdfs dfs -touchz /jobs/history && ${sleepJob()}`),
  ]);
  expect(notes).toEqual(['the failure of a job without a history directory']);
});

test.each([
  [['w1'], false],
  [['w1', 'w2'], true],
])('a job that outlives reboots of %j may fail on a real cluster: %s', async (hosts, isNoted) => {
  const cluster = {
    hosts: {
      m1: { roles: ['NameNode', 'DataNode', 'ResourceManager'] },
      'w[1:2]': { roles: ['NodeManager'] },
    },
    systemd: {},
  };
  const reboots = hosts.flatMap((host) => [{ fault: 'reboot', host, for: '5s' }, { wait: '30s' }]);
  const job = sh(`${sleepJob(200_000).replace('-m 1', '-m 4')} &`);
  const notes = await notesOf(cluster, [job, { wait: '20s' }, ...reboots]);
  expect(notes.includes('the loss of attempts in a reboot')).toBe(isNoted);
});
