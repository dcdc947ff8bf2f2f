/** What operators delete or misconfigure in HBase: who ends, who waits, and what brings the cluster back. */

import { describe, expect, test } from 'vitest';
import { play } from '../../support/play.ts';
import { check, fails, on, resultOf, type Step, shell } from './situations.ts';

const SITE = '$HBASE_HOME/conf/hbase-site.xml';
const setKey = (name: string, value: unknown): string =>
  `sed -i 's#</configuration>#<property><name>${name}</name><value>${value}</value></property>&#' ${SITE}`;
const table = shell(
  "create 't', 'f', SPLITS => ['g', 'p']; ['a', 'h', 'z'].each { |r| put 't', r, 'f:q', '1' }",
);
const flushed = shell("flush 't'; flush 'hbase:meta'; flush 'hbase:namespace'");
const allRows = shell("count 't'", '3 row(s)');
const stopped = on('m1', 'stop-hbase.sh');
const active = (count: number) => ({ count: 'active HMaster', is: count });
const back: Step = { expect: active(1), within: '3m' };
const masterLogs = (contains: string): Step => ({
  expect: { log: 'HMaster', host: 'm1', contains },
  within: '6m',
});

test('the start script deletes nothing if the file with the znode is empty, as after a loss of power', () =>
  check([
    on('m3', ': > /tmp/hbase-root-regionserver.znode'),
    { fault: 'kill', process: 'HRegionServer', host: 'm3' },
    { wait: '5s' },
    { expect: { count: 'HRegionServer', is: 2 } },
  ]));

test.each([
  [['m1', 'm2'], 'asyncfs', false],
  [['m1', 'm2', 'm3'], 'asyncfs', true],
  [['m1', 'm2', 'm3'], 'filesystem', false],
])('a restart of the DataNodes %j with %s ends servers: %s', async (hosts, provider, aborts) => {
  const restart = (host: string): Step[] => [
    on(host, 'hdfs --daemon stop datanode'),
    { wait: '5s' },
    on(host, 'hdfs --daemon start datanode'),
    { wait: '15s' },
  ];
  const { result } = await play({
    cluster: {
      extends: 'clusters/hbase/cluster.yaml',
      conf: { 'hbase-site.xml': { 'hbase.wal.provider': provider } },
    },
    workloads: { rows: { workload: 'hbase/rows', host: 'm1', every: '1s' } },
    never: { event: 'hbase/aborted' },
    timeline: [{ wait: '5s' }, ...hosts.flatMap(restart)],
  });
  expect(result.failure?.kind).toBe(aborts ? 'never' : undefined);
});

test('the master ignores a late report of a server whose successor it knows', async () => {
  const { failure } = await resultOf({
    timeline: [
      on('m3', 'hbase-report m1 m3,16020,1'),
      masterLogs('registered with same hostname and port'),
      shell('status', '3 servers, 0 dead'),
    ],
  });
  expect(failure).toBeUndefined();
});

test.each(['late-report', 'recovery-waits-for-meta'])('the storm %s is survived', async (name) => {
  const { result } = await play(`test/fixtures/storms/hbase-${name}.yaml`);
  expect(result.failure).toBeUndefined();
});

describe('a cluster that was stopped', () => {
  test('finds its old servers in its own store, without logs and znodes', () =>
    check([
      table,
      flushed,
      { fault: 'kill', process: 'each HMaster' },
      { fault: 'kill', process: 'each HRegionServer' },
      { wait: '45s' },
      on('m1', 'hdfs dfs -rm -r /hbase/WALs; zkCli.sh deleteall /hbase; start-hbase.sh'),
      back,
      allRows,
    ]));

  test.each([
    ['hdfs dfs -rm /hbase/hbase.version', 'hbase.version file is missing'],
    ['echo -n 7 | hdfs dfs -put -f - /hbase/hbase.version', 'Current filesystem version is 7'],
    ['hdfs dfs -rm -r /hbase/MasterData', 'hbase:meta,,1 is NOT online'],
    ['hdfs dfs -rm -r /hbase', 'in holding-pattern until region onlined'],
    [
      'hdfs dfs -rm -r /hbase/MasterData; zkCli.sh deleteall /hbase',
      'Failed to initialize meta table',
    ],
    [
      'hdfs dfs -rm -r /hbase/MasterData /hbase/data/hbase/meta; zkCli.sh deleteall /hbase',
      'waiting for namespace table',
    ],
  ])('does not start after %s', (damage, message) =>
    check(
      [
        stopped,
        on('m1', `${damage}; start-hbase.sh`),
        masterLogs(message),
        { expect: active(0), for: '30s' },
      ],
      {
        without: { invariant: 'hbase/acknowledged-survive', because: 'the operator deletes data' },
      },
    ),
  );

  test('has no active master if only one with --backup starts', () =>
    check([
      stopped,
      on('m2', 'hbase-daemon.sh start master --backup'),
      { expect: active(0), for: '100s' },
    ]));
});

describe('a cluster that runs', () => {
  test('gets a new master when the znode of the old one is deleted, and the old one aborts', () =>
    check([
      on('m3', 'zkCli.sh delete /hbase/master'),
      {
        expect: [
          { role: 'HMaster', host: 'm2', is: 'active' },
          { process: 'HMaster', host: 'm1', is: 'gone' },
        ],
        within: '30s',
      },
      masterLogs('IOE in log roller'),
    ]));

  test('keeps its master when the parents of other znodes are deleted', () =>
    check([
      on(
        'm3',
        'for name in table draining switch online-snapshot; do zkCli.sh deleteall /hbase/$name; done; hdfs dfs -rm -r /hbase/oldWALs',
      ),
      table,
      fails("splitormerge_switch 'SPLIT', false", 'NoNode'),
      fails("decommission_regionservers 'm2'", 'NoNode'),
      { expect: { role: 'HMaster', host: 'm1', is: 'active' }, for: '11m' },
    ]));

  test('repeats the recovery of a server until HDFS allows it', () =>
    check([
      stopped,
      on('all', "echo 'export HADOOP_USER_NAME=hbase' >> $HBASE_HOME/conf/hbase-env.sh"),
      on('m1', 'hdfs dfs -chown -R hbase /hbase; start-hbase.sh'),
      back,
      table,
      on('m1', 'hdfs dfs -chown other /hbase/WALs'),
      { fault: 'kill', process: 'HRegionServer', host: 'm3' },
      masterLogs('Failed state=SERVER_CRASH_SPLIT'),
      on('m1', 'hdfs dfs -chown hbase /hbase/WALs'),
      allRows,
    ]));

  test('does not list a server as dead that died before this master started', () =>
    check([
      { fault: 'kill', process: 'each HMaster' },
      { fault: 'kill', process: 'HRegionServer', host: 'm3' },
      { wait: '45s' },
      on('m2', 'hbase-daemon.sh start master'),
      back,
      shell('status', '2 servers, 0 dead'),
    ]));

  test.each([
    ['regionserver', 'hfile.block.cache.size', 0.41],
    ['master', 'hbase.regionserver.global.memstore.size', 0.5],
  ])('loses a %s that restarts with %s = %d', (command, key, share) =>
    check([
      on('m2', `hbase-daemon.sh stop ${command}; ${setKey(key, share)}`),
      on('m2', `hbase ${command} start`, {
        exit: 1,
        expect: { output: { contains: 'heap memory allocation is invalid' } },
      }),
    ]),
  );

  test('loses a master that restarts with a name that does not resolve', () =>
    check([
      on('m2', `hbase-daemon.sh stop master; ${setKey('hbase.master.hostname', 'gone')}`),
      on('m2', 'hbase master start', {
        exit: 1,
        expect: { output: { contains: 'Failed resolve of gone:16000' } },
      }),
    ]));

  test('loses no edit when two logs of a dead server end with the same one', () =>
    check([
      table,
      shell("['b', 'c', 'i', 'j', 'x', 'y'].each { |r| put 't', r, 'f:q', '1' }"),
      { fault: 'pause', process: 'HMaster', host: 'm1', as: 'held' },
      { fault: 'kill', process: 'HRegionServer', host: 'm3' },
      // What a server leaves that has repeated its last edit in a new log after a failed write.
      on(
        'm1',
        'for log in $(hdfs dfs -ls -C /hbase/WALs/m3*); do hdfs dfs -cat $log | tail -1 | hdfs dfs -put - ${log}9; done',
      ),
      { heal: 'held' },
      shell("count 't'", '9 row(s)'),
    ]));
});

test('the first master waits for DataNodes that are a little late', async () => {
  const played = await play({
    cluster: 'clusters/hbase/cluster.yaml',
    start: 'formatted',
    timeline: [
      on('all', 'zkServer.sh start'),
      on('m1', 'hdfs --daemon start namenode; sleep 5; hbase-daemon.sh start master; sleep 15'),
      on('all', 'hdfs --daemon start datanode; hbase-daemon.sh start regionserver'),
      back,
    ],
  });
  played.expectPassed();
});
