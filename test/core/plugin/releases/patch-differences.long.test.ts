/** Early patch releases fail where the last release of their line recovers. */

import { expect, test } from 'vitest';
import { shortNotes } from '../../../../report/summary/short-notes.ts';
import { play } from '../../../support/play.ts';

const HA_HOSTS = {
  'z[1:3]': { roles: ['QuorumPeerMain', 'JournalNode', 'DataNode'] },
  'n[1:2]': { roles: ['NameNode', 'DFSZKFailoverController'] },
  c1: {},
};
const ENSEMBLE = { 'm[1:3]': { roles: ['QuorumPeerMain'] } };

function haCluster(hadoop: string, properties: object = {}) {
  const site = { 'dfs.ha.fencing.methods': 'shell(/bin/true)', ...properties };
  return { software: { hadoop }, hosts: HA_HOSTS, conf: { 'hdfs-site.xml': site } };
}

async function caveatsOf(scenario: Parameters<typeof play>[0]): Promise<string[]> {
  const run = await play(scenario, { executor: 'inline' });
  run.expectPassed();
  return (run.result.caveats ?? []).map(({ name }) => name);
}

const logHas = (host: string, daemon: string, line: string, isThere: boolean) => ({
  host,
  run: `grep -F '${line}' $HADOOP_HOME/logs/*-${daemon}-*.log`,
  exit: isThere ? 0 : 1,
});

test.each([
  ['2.7.3', true],
  ['2.7.4', false],
  ['2.8.2', true],
])('in %s, a pause during an edit ends the NameNode: %s', async (version, ends) => {
  await caveatsOf({
    cluster: haCluster(version),
    workloads: { names: { workload: 'hdfs-ha/names', host: 'c1', every: '300ms' } },
    timeline: [
      { let: { old: 'active NameNode' } },
      { fault: 'delay', between: ['old', 'rest'], ports: 8485, by: '400ms', for: '5s' },
      { wait: '2s' },
      { fault: 'pause', process: 'NameNode', host: 'old', for: '32s' },
      { wait: '40s' },
      logHas('old', 'namenode', 'Timed out waiting 20000ms for a quorum', ends),
    ],
  });
});

test.each([
  ['2.7.3', '32s', ['pause-counts-as-timeout']],
  ['2.7.3', '3s', []],
  ['2.7.4', '32s', []],
])('in %s, a pause of %s between two edits notes %j', async (version, length, notes) => {
  const pause = { fault: 'pause', process: 'active NameNode', for: length };
  const timeline = [pause, { wait: '40s' }];
  expect(await caveatsOf({ cluster: haCluster(version), timeline })).toEqual(notes);
});

test.each([
  ['2.7.4', false, ['The heartbeat scan after a long pause']],
  ['2.7.5', true, []],
  ['3.3.6', true, []],
])('after a long pause, a NameNode of %s skips a scan: %s', async (hadoop, skips, notes) => {
  const caveats = await caveatsOf({
    cluster: {
      software: { hadoop },
      hosts: { n1: { roles: ['NameNode'] }, d1: { roles: ['DataNode'] } },
      conf: { 'hdfs-site.xml': { 'dfs.namenode.heartbeat.recheck-interval': 10_000 } },
    },
    timeline: [
      { wait: '40s' },
      { fault: 'pause', process: 'NameNode', host: 'n1', for: '90s' },
      { wait: '110s' },
      logHas('n1', 'namenode', 'Skipping next heartbeat scan', skips),
    ],
  });
  expect(caveats).toEqual(notes);
});

test.each([
  ['3.1.1', 1],
  ['3.1.4', 0],
])('in %s, a probe of the ZKFC on loopback exits with %i', async (version, exit) => {
  await caveatsOf({
    cluster: haCluster(version, { 'dfs.namenode.rpc-bind-host': '0.0.0.0' }),
    timeline: [{ host: 'n1', run: 'nc -z 127.0.0.1 8019', exit }],
  });
});

test.each([
  ['3.1.1', true, ['In-progress tailing without the edits cache']],
  ['3.1.1', false, []],
  ['3.1.4', true, []],
])('%s with in-progress tailing %s notes %j', async (version, isOn, notes) => {
  const cluster = haCluster(version, { 'dfs.ha.tail-edits.in-progress': isOn });
  expect(await caveatsOf({ cluster, timeline: [{ wait: '1s' }] })).toEqual(notes);
});

test.each([
  ['3.1.1', ['A stale lease for a block report']],
  ['3.1.4', []],
])('%s notes %j if the NameNode dies before a block report arrives', async (hadoop, notes) => {
  const caveats = await caveatsOf({
    cluster: {
      software: { hadoop },
      hosts: { n1: { roles: ['NameNode'] }, d1: { roles: ['DataNode'] } },
    },
    timeline: [
      { fault: 'delay', between: ['n1', 'd1'], by: '1s' },
      { fault: 'restart', process: 'DataNode', host: 'd1' },
      {
        host: 'd1',
        run: "until [ $(cat $HADOOP_HOME/logs/*.log | grep -c 'registered with NN') = 2 ]; do sleep 0.1; done",
      },
      // The next heartbeat brings a lease after 2 s, and the report arrives 1 s later.
      { wait: '2500ms' },
      { fault: 'restart', process: 'NameNode', host: 'n1' },
      { wait: '60s' },
    ],
  });
  expect(caveats).toEqual(notes);
});

test.each([
  ['2.7.1', 1],
  ['2.7.2', 2],
])(
  'a writer of %s tries %i of two unreachable sources for a replacement',
  async (hadoop, tries) => {
    await caveatsOf({
      cluster: {
        software: { hadoop },
        hosts: { n1: { roles: ['NameNode'] }, 'd[1:5]': { roles: ['DataNode'] }, c1: {} },
      },
      timeline: [
        { fault: 'kill', process: 'DataNode', host: 'd[4:5]' },
        { host: 'c1', run: 'echo a | hdfs dfs -put - /f' },
        { fault: 'kill', process: 'DataNode', host: 'd[1:3]' },
        {
          host: 'c1',
          run: "echo b | hdfs dfs -appendToFile - /f 2>&1 | grep -c 'Error transferring data'",
          expect: String(tries),
        },
      ],
    });
  },
);

test.each([
  ['2.7.1', 0],
  ['2.7.2', 1],
])('after a failed write to the store, %s has %i ResourceManagers', async (hadoop, count) => {
  await caveatsOf({
    cluster: {
      software: { hadoop },
      hosts: {
        z1: { roles: ['QuorumPeerMain'] },
        r1: { roles: ['ResourceManager', 'NodeManager', 'NameNode', 'DataNode'] },
      },
      conf: {
        'yarn-site.xml': {
          'yarn.resourcemanager.recovery.enabled': true,
          'yarn.resourcemanager.store.class':
            'org.apache.hadoop.yarn.server.resourcemanager.recovery.ZKRMStateStore',
          'yarn.resourcemanager.zk-address': 'z1:2181',
          'yarn.resourcemanager.zk-num-retries': 2,
        },
      },
    },
    timeline: [
      { fault: 'kill', process: 'QuorumPeerMain', host: 'z1' },
      {
        host: 'r1',
        run: 'timeout 60 hadoop jar $HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-examples-*.jar pi 1 1 || true',
      },
      { expect: { count: 'ResourceManager', is: count } },
    ],
  });
});

test.each([
  ['3.4.8', 2],
  ['3.4.9', 3],
])('after a log write fails, ZooKeeper %s has %i servers', async (zookeeper, count) => {
  await caveatsOf({
    cluster: { software: { zookeeper }, hosts: ENSEMBLE },
    timeline: [
      { fault: 'disk', host: 'm1', is: 'full', for: '500ms' },
      { host: 'm2', run: 'echo create /a x | zkCli.sh' },
      { wait: '20s' },
      { expect: { count: 'QuorumPeerMain', is: count } },
    ],
  });
});

test.each([
  ['3.4.9', 0],
  ['3.4.10', 1],
])(
  'after a follower of %s rejoins, a search for its new snapshot exits with %i',
  async (zookeeper, exit) => {
    await caveatsOf({
      cluster: { software: { zookeeper }, hosts: ENSEMBLE },
      timeline: [
        { let: { follower: 'any follower QuorumPeerMain' } },
        { host: 'follower', run: 'echo create /a x | zkCli.sh' },
        { fault: 'restart', process: 'QuorumPeerMain', host: 'follower' },
        { wait: '10s' },
        {
          host: 'follower',
          run: 'ls $ZOOKEEPER_HOME/data/version-2 | grep "snapshot.10000000[1-9]"',
          exit,
        },
      ],
    });
  },
);

test.each([
  ['3.4.10', '1m', ['The effect of a clock step on sessions']],
  ['3.4.10', '100ms', []],
  ['3.4.11', '1m', []],
])('ZooKeeper %s with a clock step of %s notes %j', async (zookeeper, offset, notes) => {
  const caveats = await caveatsOf({
    cluster: { software: { zookeeper }, hosts: ENSEMBLE },
    timeline: [
      { host: 'm1', run: '(sleep 30; echo ls /) | zkCli.sh > /dev/null 2>&1 &' },
      { wait: '5s' },
      { fault: 'clock', host: 'all', offset },
      { wait: '20s' },
    ],
  });
  expect(caveats).toEqual(notes);
});

test('after a failed fsync, ZooKeeper 3.4.8 exits with status 11', async () => {
  await caveatsOf({
    cluster: { software: { zookeeper: '3.4.8' }, hosts: ENSEMBLE },
    timeline: [
      { host: 'm2', run: 'echo create /a x | zkCli.sh' },
      { fault: 'disk', host: 'm1', is: 'failing' },
      { host: 'm2', run: 'echo create /b x | zkCli.sh' },
      { expect: { event: 'process/exited', host: 'm1', code: 11 }, within: '5s' },
    ],
  });
});

test('each difference of a release has a note of its own on the screen', async () => {
  const run = await play({
    cluster: { software: { zookeeper: '3.4.6' }, hosts: ENSEMBLE },
    timeline: [
      { host: 'm1', run: '(sleep 30; echo ls /) | zkCli.sh > /dev/null 2>&1 &' },
      { host: 'm1', run: 'zkCli.sh ls /' },
      { fault: 'clock', host: 'all', offset: '1m' },
      { wait: '20s' },
    ],
  });
  const lines = shortNotes(run.result).map(({ text }) => text);
  expect(lines.join()).toContain('ignores a command');
  expect(lines.join()).toContain('times sessions by its wall clock');
});

const DAMAGE_LOG =
  'F=$(ls $ZOOKEEPER_HOME/data/version-2/log.*); (head -c 30000 $F; printf XXXX; tail -c +30005 $F) > x; cat x > $F';

test.each([
  ['3.4.14', 100_000, 'true', 'SNAP'],
  ['3.8.4', 100_000, 'true', 'DIFF'],
  ['3.8.4', 200, 'true', 'SNAP'],
  ['3.8.4', 100_000, DAMAGE_LOG, 'SNAP'],
])(
  '%s with snapCount %i, after `%s`, sends 600 writes by %s',
  async (zookeeper, snapCount, command, method) => {
    await caveatsOf({
      cluster: { software: { zookeeper }, hosts: ENSEMBLE, conf: { 'zoo.cfg': { snapCount } } },
      timeline: [
        { let: { lead: 'leader QuorumPeerMain', away: 'any follower QuorumPeerMain' } },
        { host: 'lead', run: 'echo create /a 0 | zkCli.sh' },
        { host: 'away', run: 'zkServer.sh stop' },
        { host: 'lead', run: 'for i in $(seq 600); do echo set /a $i; done | zkCli.sh' },
        { host: 'lead', run: command },
        { host: 'away', run: 'zkServer.sh start' },
        { expect: { znode: '/a', is: 600, 'seen-from': 'away' }, within: '10s' },
        { expect: { event: 'zookeeper/synced', host: 'away', method, times: 1 } },
      ],
    });
  },
);
