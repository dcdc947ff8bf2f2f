/** Which errors of background tasks end a server of HBase, and by which names the servers are known. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

async function passes(timeline: readonly object[], keys: object = {}): Promise<void> {
  const cluster = {
    plugins: ['zookeeper', 'hdfs-ha', 'hbase'],
    hosts: { m1: { roles: ['QuorumPeerMain', 'HMaster'] }, m2: { ip: '192.168.0.9' } },
    conf: {
      workers: 'm1\n',
      regionservers: 'm2\n',
      'core-site.xml': { 'fs.defaultFS': 'hdfs://m1:9000' },
      'hdfs-site.xml': { 'dfs.replication': 1 },
      'hbase-site.xml': {
        'hbase.cluster.distributed': true,
        'hbase.rootdir': 'hdfs://m1:9000/hbase',
        'hbase.zookeeper.quorum': 'm1',
        ...keys,
      },
    },
  };
  (await play({ cluster, timeline }, { executor: 'inline' })).expectPassed();
}

const run = (command: string, more: object = {}) => ({ host: 'm1', run: command, ...more });
const shell = (lines: string, more: object = {}) => run(`echo "${lines}" | hbase shell -n`, more);
const logs = (contains: string) => ({
  expect: { log: 'HRegionServer', host: 'm2', contains },
  within: '3m',
});
const printing = (contains: string) => ({ expect: { output: { contains } } });

const SERVER = { process: 'HRegionServer', host: 'm2' };
const ENDS = { expect: { ...SERVER, is: 'gone' }, within: '10s' };
const TABLE = shell("create 't', 'f'; put 't', 'a', 'f:q', '1'");
const FLUSH = "flush 't'; flush 'hbase:namespace'";
const ROLL = "wal_roll '$(hdfs dfs -ls -C /hbase/WALs | sed 's,.*/,,')'";
const OLD_LOGS = 'hdfs dfs -ls -C /hbase/oldWALs | grep -c m2%2C16020';
const ARCHIVE = '/hbase/archive/data/default/t';
const FULL_ARCHIVE = run(`hdfs dfs -mkdir -p ${ARCHIVE}; hdfs dfsadmin -setQuota 1 ${ARCHIVE}`);
const COMPACT = shell("flush 't'; put 't', 'b', 'f:q', '2'; flush 't'; major_compact 't'");

test('a log is archived by the first roll after its edits are flushed', () =>
  passes([
    TABLE,
    shell(`${ROLL}; ${FLUSH}`),
    run(OLD_LOGS, { exit: 1, expect: '0' }),
    shell(ROLL),
    run(OLD_LOGS, { expect: '2' }),
  ]));

test('a RegionServer that cannot archive a log aborts after its retries', () =>
  passes(
    [
      TABLE,
      run('hdfs dfs -rm -r /hbase/oldWALs'),
      shell(`${FLUSH}; ${ROLL}`, { exit: 'any' }),
      logs('- attempt 1'),
      logs('Failed log archiving *****'),
      ENDS,
    ],
    { 'hbase.regionserver.walroll.archive.retries': 1 },
  ));

test('a RegionServer that cannot archive compacted files serves on, and tries again', () =>
  passes([
    TABLE,
    FULL_ARCHIVE,
    COMPACT,
    logs('RS_COMPACTED_FILES_DISCHARGER'),
    shell("count 't'", printing('2 row(s)')),
    run(`hdfs dfsadmin -clrQuota ${ARCHIVE}`),
    { expect: SERVER, for: '140s' },
    run(`hdfs dfs -count ${ARCHIVE} | awk '{ print $2 }'`, { expect: '2' }),
  ]));

test('it aborts if they still cannot be archived when their region closes', () =>
  passes([
    TABLE,
    FULL_ARCHIVE,
    COMPACT,
    run(`echo "disable 't'" | timeout 10 hbase shell -n`, { exit: 'any' }),
    logs('Failed to close region'),
    ENDS,
  ]));

test('a RegionServer that cannot write the result of a compaction serves on', () =>
  passes([
    TABLE,
    shell("flush 't'"),
    run('hdfs dfsadmin -setQuota 1 /hbase/data/default/t'),
    shell("major_compact 't'"),
    logs('Compaction failed'),
    shell("count 't'", printing('1 row(s)')),
  ]));

test.each([
  [true, 'gone'],
  [false, 'running'],
])('with haltontimeout=%s, a master that finds no RegionServer is %s', (halts, is) =>
  passes(
    [
      { fault: 'kill', process: 'HMaster', host: 'm1' },
      { fault: 'kill', ...SERVER },
      run('hbase-daemon.sh start master'),
      {
        expect: { log: 'HMaster', host: 'm1', contains: 'initialization after 40000ms' },
        within: '4m',
      },
      { expect: { process: 'HMaster', host: 'm1', is } },
    ],
    {
      'hbase.master.initializationmonitor.timeout': 40_000,
      'hbase.master.initializationmonitor.haltontimeout': halts,
    },
  ),
);

test.each([
  ['s/ m2$/ rs.example.org m2/', 'rs.example.org'],
  ['/m2/d', '192.168.0.9'],
])('after `%s` in its /etc/hosts, the master names a RegionServer %s', (edit, name) =>
  passes([
    { host: 'm2', run: 'hbase-daemon.sh stop regionserver' },
    run(`sed -i '${edit}' /etc/hosts`),
    { host: 'm2', run: 'hbase-daemon.sh start regionserver' },
    logs(`was=m2, but now=${name}`),
    run('hdfs dfs -ls -C /hbase/WALs', { ...printing(`/${name},16020,`), within: '10s' }),
    { ...TABLE, within: '1m' },
  ]),
);

test('without the znode of hbase:meta, a scan gives up after one round of retries', () =>
  passes([
    TABLE,
    run('zkCli.sh delete /hbase/meta-region-server'),
    shell("count 't'", {
      exit: 1,
      expect: { output: { contains: 'No meta znode available' }, took: '8s..12s' },
    }),
  ]));

test('the namespaces `default` and `hbase` cannot be dropped', () =>
  passes(
    ['default', 'hbase'].map((name) =>
      shell(`drop_namespace '${name}'`, {
        exit: 1,
        ...printing(`Reserved namespace ${name} cannot be removed.`),
      }),
    ),
  ));
