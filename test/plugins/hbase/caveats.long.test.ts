/** A run gets a note where the real HBase could fail, and none otherwise. */

import { expect, test } from 'vitest';
import { passes, run, shell, smallCluster, wait } from './small-cluster.ts';

const ROWS = "put 't', 'a', 'f:q', '1'; put 't', 'z', 'f:q', '1'";
const TABLE = shell(`create 't', 'f'; ${ROWS}; flush 't'`);
const KILL_MASTER = { fault: 'kill', process: 'HMaster', host: 'm1' };
const STOP_SERVER = run('hbase-daemon.sh stop regionserver', 'w2');
const ADD_PEER = "add_peer '1', CLUSTER_KEY => 'm1:2181:/other'";

test('ordinary work and failures get no note', async () => {
  const caveats = await passes([
    TABLE,
    shell(`get 't', 'a'; balancer; split 't', 'm'; ${ADD_PEER}`),
    run('hbase rowcounter t'),
    wait(130),
    shell("split 't', 'c'"),
    wait(5),
    STOP_SERVER,
    wait(15),
    KILL_MASTER,
    wait(5),
  ]);
  expect(caveats).toEqual([]);
});

test('sizes and background work that are not modelled get notes', async () => {
  const attributes = 'MEMSTORE_FLUSHSIZE => 50, NORMALIZATION_ENABLED => true';
  const caveats = await passes(
    [
      shell(`create 't', {NAME => 'f', REPLICATION_SCOPE => 1}, ${attributes}; ${ROWS}; flush 't'`),
      shell(`split 't', 'm'; ${ADD_PEER}`),
      wait(10),
      shell("split 't', 'c'"),
      wait(5),
      run('hbase rowcounter t'),
    ],
    smallCluster({
      'hbase.table.sanity.checks': false,
      'hbase.regionserver.global.memstore.size': 0.000001,
      'hfile.block.cache.memory.size': '1g',
      'mapreduce.framework.name': 'yarn',
    }),
  );
  expect(caveats).toEqual(
    expect.arrayContaining([
      'the check of the heap shares',
      'NORMALIZATION_ENABLED of a table',
      'the automatic split of a large region',
      'the replication of edits that precede a peer',
      'the limit on all memstores of a server',
      'the wait before a new region can split or merge',
      'the MapReduce job of an HBase tool',
    ]),
  );
});

test('balancing, and losing the master just after a recovery, get notes', async () => {
  const caveats = await passes([
    STOP_SERVER,
    run('hbase-daemon.sh start regionserver', 'w2'),
    wait(15),
    shell('balancer'),
    wait(15),
    STOP_SERVER,
    wait(3),
    KILL_MASTER,
    wait(5),
  ]);
  expect(caveats).toEqual(["the balancer's choice of regions", 'the time to reopen regions']);
});

test('a deposed master that aborts gets notes', async () => {
  const caveats = await passes([
    run('hbase-daemon.sh start master', 'w1'),
    wait(5),
    run('zkCli.sh delete /hbase/master'),
    wait(25),
  ]);
  expect(caveats).toEqual([
    'the time for which a deposed master survives',
    'the shutdown after an abort',
  ]);
});

test('a slow DataNode, and a read after the loss of DataNodes, get notes', async () => {
  const dataNode = { process: 'DataNode', host: 'm1' };
  const caveats = await passes([
    TABLE,
    { parallel: [{ fault: 'pause', ...dataNode, for: '12s' }, shell(ROWS)] },
    run('hdfs --daemon start datanode', 'w1'),
    wait(10),
    { fault: 'kill', ...dataNode },
    wait(35),
    shell("get 't', 'a'"),
  ]);
  expect(caveats).toEqual(['the exclusion of slow DataNodes', 'reading store files on demand']);
});

test('a read gets no note once the lost DataNodes are back', async () => {
  const caveats = await passes([
    TABLE,
    { fault: 'kill', process: 'DataNode', host: 'm1' },
    run('hdfs --daemon start datanode'),
    wait(35),
    shell(`${ROWS}; get 't', 'a'`),
  ]);
  expect(caveats).toEqual([]);
});

test('a tool notes a malformed mapred-site.xml', async () => {
  const caveats = await passes([
    TABLE,
    run("echo '<configuration><a>' >hadoop-3.3.6/etc/hadoop/mapred-site.xml; hbase rowcounter t"),
  ]);
  expect(caveats).toEqual(['the MapReduce job of an HBase tool']);
});

const TABLES = '/hbase/data/default';

test.each([`-rm '${TABLES}/t/*/f/*'`, `-mv ${TABLES}/t /moved`])(
  '`hdfs dfs %s` takes the store files of an open region, and gets a note',
  async (command) => {
    const caveats = await passes([TABLE, run(`hdfs dfs ${command}`), shell("get 't', 'a'")]);
    expect(caveats).toEqual(["the loss of an open region's store files"]);
  },
);

test('deleting anything but the store files of an open region gets no note', async () => {
  const caveats = await passes([
    TABLE,
    shell("create 'empty', 'f'"),
    run(`hdfs dfs -rm -r ${TABLES}/empty '${TABLES}/t/*/recovered.edits/*'`),
    shell("disable 't'"),
    run(`hdfs dfs -rm -r ${TABLES}/t`),
  ]);
  expect(caveats).toEqual([]);
});

test.each([
  [0.2, ["the balancer's other costs"]],
  [1, []],
])('an imbalance below the threshold %d notes %j', async (threshold, expected) => {
  const caveats = await passes(
    [
      shell(`create 't', 'f', SPLITS => ${JSON.stringify([...'abcdefghijk'])}`),
      shell("move '1588230740'"),
      wait(5),
      shell('balancer'),
    ],
    smallCluster({ 'hbase.master.balancer.stochastic.minCostNeedBalance': threshold }),
  );
  expect(caveats).toEqual(expected);
});

test('the pause before a claim of replication queues does not count against the RPC timeout', async () => {
  const caveats = await passes(
    [
      shell(`create 't', {NAME => 'f', REPLICATION_SCOPE => 1}; ${ADD_PEER}; ${ROWS}`),
      { fault: 'kill', process: 'HRegionServer', host: 'HRegionServer of t' },
      { wait: { event: 'hbase/server-recovered' }, within: '30s..70s' },
      { ...run('grep SocketTimeoutException $HBASE_HOME/logs/*master*.log'), exit: 1 },
    ],
    smallCluster({ 'hbase.rpc.timeout': 10_000 }),
  );
  expect(caveats).toEqual([]);
});

test('replication queues are claimed although no server was online for a while', async () => {
  await passes([
    shell(`create 't', {NAME => 'f', REPLICATION_SCOPE => 1}; ${ADD_PEER}; ${ROWS}`),
    { let: { dead: 'HRegionServer of t' } },
    { fault: 'kill', process: 'HRegionServer', host: 'dead' },
    wait(25),
    { fault: 'restart', process: 'any online HRegionServer' },
    wait(240),
    { ...run("zkCli.sh ls /hbase/replication/rs | grep '[[ ]${{ dead.host }},'"), exit: 1 },
  ]);
});

test.each([
  ['no table', [], 0],
  ['a table', [TABLE], 1],
])('with %s, a master without RegionServers answers `list` or not', async (_, setup, exit) => {
  await passes([
    ...setup,
    { fault: 'kill', process: 'each HRegionServer' },
    KILL_MASTER,
    run('hbase-daemon.sh start master'),
    wait(60),
    { ...shell('list'), exit },
    { ...shell('list_namespace'), exit: 1, expect: { output: { contains: 'PleaseHold' } } },
  ]);
});
