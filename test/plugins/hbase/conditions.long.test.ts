/** What masters and RegionServers say about their waits. */

import { expect, test } from 'vitest';
import { finalConditions } from '../../support/final-conditions.ts';
import { play } from '../../support/play.ts';

const CLUSTER = {
  hosts: {
    m1: { roles: ['QuorumPeerMain', 'NameNode', 'DataNode', 'HMaster'] },
    w1: { roles: ['HRegionServer'] },
  },
  conf: { 'hdfs-site.xml': { 'dfs.replication': 1 } },
};

const run = (line: string, host = 'm1') => ({ host, run: line });
const wait = (seconds: number) => ({ wait: `${seconds}s` });
const fault = (name: string, process: string, host: string) => ({ fault: name, process, host });
const shell = (line: string) => run(`echo "${line}" | timeout 12 hbase shell -n; true`);
const after = (steps: object[], more: object = {}) =>
  finalConditions(/^hbase\//, CLUSTER, steps, more);

const TABLE = shell("create 't', 'f'; put 't', 'a', 'f:q', '1'");
const KILL_SERVER = fault('kill', 'HRegionServer', 'w1');
const START_SERVER = run('hbase-daemon.sh start regionserver', 'w1');
const STOP_MASTER = run('hbase-daemon.sh stop master');
const START_MASTER = run('hbase-daemon.sh start master');

test('a cluster that has recovered reports only its disabled table', async () => {
  const found = await after(
    [
      TABLE,
      shell("split 't', 'm'"),
      KILL_SERVER,
      STOP_MASTER,
      START_SERVER,
      START_MASTER,
      wait(60),
      shell("disable 't'"),
      wait(10),
    ],
    { workloads: { rows: { workload: 'hbase/rows', host: 'm1', every: '2s' } } },
  );
  expect(found).toEqual(['hbase/tables-disabled: HMaster on m1 keeps disabled tables offline: t']);
});

test('the master starts during safe mode', async () => {
  const found = await after([
    STOP_MASTER,
    run('hdfs dfsadmin -safemode enter'),
    START_MASTER,
    wait(15),
  ]);
  expect(found).toMatchInlineSnapshot(`
  [
    "hbase/safe-mode: HMaster on m1 is waiting for HDFS to leave safe mode",
    "hbase/no-master: HRegionServer on w1 cannot report to the master on m1: ServerNotRunningYetException",
  ]
`);
});

test('the master starts without a RegionServer', async () => {
  const found = await after([TABLE, STOP_MASTER, KILL_SERVER, START_MASTER, wait(60)]);
  expect(found).toMatchInlineSnapshot(`
  [
    "hbase/too-few-regionservers: HMaster on m1 is waiting for RegionServers: 0 registered, 1 needed",
    "hbase/splitting-wals: HMaster on m1 is waiting for the WALs of w1 to be split (WALs left: 1, RegionServers online: 0)",
    "hbase/regions-unavailable: a region of hbase:meta is offline: the master has not recovered the dead RegionServer on w1",
  ]
`);
});

test('the only master is a backup', async () => {
  const found = await after([STOP_MASTER, run('hbase-daemon.sh start master --backup'), wait(10)]);
  expect(found).toMatchInlineSnapshot(`
  [
    "hbase/backup-only: HMaster on m1 was started with --backup, and stays out of the election: it has not seen an active master",
    "hbase/no-master: HRegionServer on w1 is waiting for an active master: /hbase/master names none",
  ]
`);
});

test('the master is silent', async () => {
  const found = await after([fault('pause', 'HMaster', 'm1'), wait(12)]);
  expect(found).toMatchInlineSnapshot(`
  [
    "hbase/no-master: HRegionServer on w1 cannot reach the master on m1, whose ZooKeeper session still holds /hbase/master; its own session timeout: 40 s",
  ]
`);
});

test('a RegionServer is silent while a region moves', async () => {
  const found = await after([
    TABLE,
    fault('pause', 'HRegionServer', 'w1'),
    shell("move '1588230740'"),
  ]);
  expect(found).toMatchInlineSnapshot(`
  [
    "hbase/regionservers-silent: HMaster on m1 is getting no reports from w1 (regions: 3), but has seen no ZooKeeper session end there; its own session timeout: 40 s",
    "hbase/regions-unavailable: a region of hbase:meta is still CLOSING on w1",
  ]
`);
});

test('the last RegionServer stops', async () => {
  const found = await after([run('hbase-daemon.sh stop regionserver', 'w1'), wait(10)]);
  expect(found).toMatchInlineSnapshot(`
  [
    "hbase/regions-unavailable: a region of hbase:meta cannot be assigned: no RegionServer is online",
    "hbase/regions-unavailable: a region of hbase:namespace is offline: the master has not recovered the dead RegionServer on w1",
  ]
`);
});

test('ZooKeeper remembers a server that HDFS does not', async () => {
  const found = await after([
    run('stop-hbase.sh; hdfs dfs -rm -r /hbase; start-hbase.sh'),
    wait(20),
  ]);
  expect(found).toMatchInlineSnapshot(`
  [
    "hbase/initializing: HMaster on m1 is still initializing: it is waiting to read hbase:meta",
    "hbase/regions-unavailable: a region of hbase:meta is assigned to an unknown RegionServer on w1, which the master is not recovering",
  ]
`);
});

test('one region has a damaged file, and another is unassigned', async () => {
  const found = await after([
    TABLE,
    shell("disable 't'; create 'u', 'f'"),
    shell("unassign '$(basename $(hdfs dfs -ls -C /hbase/data/default/u | tail -n 1))'"),
    run("echo junk | hdfs dfs -put -f - $(hdfs dfs -ls -C '/hbase/data/default/t/*/f')"),
    shell("enable 't'"),
  ]);
  expect(found).toMatchInlineSnapshot(`
    [
      "hbase/regions-unavailable: a region of t has failed to open, and the master keeps retrying",
      "hbase/regions-unavailable: a region of u is CLOSED and not assigned to any RegionServer",
      "hbase/open-failed: HRegionServer on w1 failed to open a region of t: Problem reading HFile Trailer from file hdfs://m1:8020/hbase/data/default/t/9ba89c834d650c9e41d98385…",
    ]
  `);
});

test('a WAL is damaged', async () => {
  const found = await after([
    TABLE,
    run('echo junk | hdfs dfs -put - $(hdfs dfs -ls -C /hbase/WALs)/junk.1'),
    KILL_SERVER,
    START_SERVER,
    wait(30),
  ]);
  expect(found).toMatchInlineSnapshot(`
    [
      "hbase/splitting-wals: HMaster on m1 is waiting for the WALs of w1 to be split (WALs left: 1, RegionServers online: 1)",
      "hbase/regions-unavailable: each of 2 regions of hbase:namespace, t is offline: the master has not recovered the dead RegionServer on w1",
      "hbase/split-failed: HRegionServer on w1 failed to split a WAL: Cannot get log reader for /hbase/WALs/w1,16020,1735689610630-splitting/junk.1",
    ]
  `);
});

test('the master cannot read its files', async () => {
  const found = await after([
    fault('pause', 'DataNode', 'm1'),
    fault('kill', 'HMaster', 'm1'),
    START_MASTER,
    wait(15),
  ]);
  expect(found).toMatchInlineSnapshot(`
  [
    "hbase/initializing: HMaster on m1 is still loading its state from HDFS and ZooKeeper",
    "hbase/no-master: HRegionServer on w1 cannot report to the master on m1: ServerNotRunningYetException",
  ]
`);
});

test('the DataNode and ZooKeeper do not respond', async () => {
  const found = await after([
    TABLE,
    fault('pause', 'DataNode', 'm1'),
    shell("put 't', 'b', 'f:q', '1'"),
    fault('kill', 'QuorumPeerMain', 'm1'),
    wait(3),
  ]);
  expect(found).toMatchInlineSnapshot(`
  [
    "hbase/no-zookeeper: HMaster on m1 has no connection to ZooKeeper",
    "hbase/no-zookeeper: HRegionServer on w1 has no connection to ZooKeeper",
    "hbase/wal-stalled: HRegionServer on w1 has waited 14 s for HDFS to acknowledge a write to its WAL",
  ]
`);
});

test('a flush hangs', async () => {
  const found = await after([
    shell(
      "create 't', 'f', MEMSTORE_FLUSHSIZE => '1024', CONFIGURATION => { 'hbase.table.sanity.checks' => 'false' }",
    ),
    fault('pause', 'NameNode', 'm1'),
    shell(`put 't', 'a', 'f:q', '${'x'.repeat(5_000)}'`),
  ]);
  expect(found).toMatchInlineSnapshot(`
  [
    "hbase/memstore-full: HRegionServer on w1 rejects writes to a region of t: its memstore holds 4.9 K, and the limit is 4.0 K = 1.0 K (MEMSTORE_FLUSHSIZE) × 4",
  ]
`);
});

test('a quota keeps the master from archiving a WAL', async () => {
  const found = await after([
    run('hdfs dfsadmin -setQuota 1 /hbase/oldWALs'),
    KILL_SERVER,
    START_SERVER,
    wait(30),
  ]);
  expect(found).toMatchInlineSnapshot(`
    [
      "hbase/procedure-retrying: HMaster on m1 is retrying SplitWALProcedure: The NameSpace quota (directories and files) of directory /hbase/oldWALs is exceeded: quota=1 file co…",
      "hbase/regions-unavailable: each of 2 regions of hbase:meta, hbase:namespace is offline: the master has not recovered the dead RegionServer on w1",
    ]
  `);
});

test('a negated `regions` check names the hosts', async () => {
  const timeline = [{ expect: { not: { regions: 'all', open: 2 } } }];
  const { result } = await play({ cluster: CLUSTER, timeline }, { executor: 'inline' });
  expect(JSON.stringify(result.failure)).toContain('open regions of `all`: 2, on w1');
});

test('a lease is being recovered', async () => {
  const attempted = { log: 'HRegionServer', host: 'w1', contains: 'Failed to recover lease' };
  const found = await after([KILL_SERVER, START_SERVER, { expect: attempted, within: '30s' }]);
  expect(found).toContainEqual(expect.stringMatching(/^hbase\/lease-recovery: .* the WAL w1/));
});

test('a delete hides a later put with the same timestamp', async () => {
  const found = await after([
    shell("create 't', 'f'; deleteall 't', 'a', 'f:q', 7; put 't', 'a', 'f:q', '1', 7"),
  ]);
  expect(found).toEqual([
    'hbase/write-hidden: HRegionServer on w1 has stored a put to t with the same timestamp as an earlier DeleteColumn, which hides it',
  ]);
});

test('a wait for a session names the ZooKeeper limit that has shortened it', async () => {
  const timeline = [fault('pause', 'HRegionServer', 'w1'), wait(12), run('false')];
  const { result } = await play({ cluster: CLUSTER, timeline }, { executor: 'inline' });
  expect(result.failure?.conditions).toContainEqual(
    expect.objectContaining({ code: 'hbase/regionservers-silent', key: 'maxSessionTimeout' }),
  );
});
