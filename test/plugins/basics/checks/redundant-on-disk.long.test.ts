/** `cluster: redundant` goes by the files on disk, and not by what the daemons believe. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

const REDUNDANT = { expect: { cluster: 'redundant' } };
const ONE_NAMENODE = {
  hosts: { nn: { roles: ['NameNode'] }, 'd[1:3]': { roles: ['DataNode'] }, c1: {} },
};
const PUT = { host: 'c1', run: 'seq 500 | hdfs dfs -put - /a' };
const BLOCK = "$(find /root/hdfs -name 'blk_*' ! -name '*.meta')";
const ZK_DATA = '/root/zookeeper-3.8.4/data/version-2';
const JOURNAL = '/root/hdfs/journalnode/main/current';
const rot = (file: string, offset: number) =>
  `f=${file}; { head -c ${offset} $f; printf XXXXXXXX; tail -c +${offset + 9} $f; } > /tmp/rot; cat /tmp/rot > $f`;

/** Returns what the last step has seen, or undefined if the scenario passes. */
async function lastSaw(cluster: object | string, ...timeline: object[]) {
  const { failure, steps } = await play({ cluster, timeline }, { executor: 'inline' });
  expect(steps.filter(({ setup }) => !setup)).toHaveLength(timeline.length);
  return failure && (failure.actual ?? failure.message);
}

test.each([
  [`rm ${BLOCK}`, 'counts 3 replicas of a block of /a; 1 on disk (missing on d1, d2)'],
  [rot(BLOCK, 100), '1 can be read (damaged on d1, d2)'],
  [`head -c 10 /etc/hosts > ${BLOCK}`, '1 can be read'],
  ["find /root/hdfs -name '*.meta' -delete", '1 can be read'],
])('replicas do not count after `%s`', async (run, saw) => {
  expect(await lastSaw(ONE_NAMENODE, PUT, { host: ['d1', 'd2'], run }, REDUNDANT)).toContain(saw);
});

test('a replica that was corrupted while its DataNode was down does not count', async () => {
  const whileDown = { host: 'd1', run: `hdfs --daemon stop datanode; ${rot(BLOCK, 100)}` };
  const gate = { ...REDUNDANT, within: '1m' };
  expect(await lastSaw(ONE_NAMENODE, PUT, whileDown, { heal: 'daemons' }, gate)).toContain(
    '2 can be read',
  );
});

test.each([
  ['it is restored', { host: 'd1', run: 'cat /tmp/saved > $(cat /tmp/path)' }],
  ['its file is deleted', { host: 'c1', run: 'hdfs dfs -rm /a' }],
])('a lost replica no longer matters once %s', async (_, remedy) => {
  const lose = { host: 'd1', run: `echo ${BLOCK} > /tmp/path; mv ${BLOCK} /tmp/saved` };
  const lacking = { expect: { not: REDUNDANT.expect } };
  expect(await lastSaw(ONE_NAMENODE, PUT, lose, lacking, remedy, REDUNDANT)).toBeUndefined();
});

test('DataNodes and JournalNodes need their `VERSION` files', async () => {
  const remove = { host: 'd1', run: 'rm /root/hdfs/datanode/current/VERSION' };
  expect(await lastSaw(ONE_NAMENODE, remove, REDUNDANT)).toContain('VERSION is missing');
  const overwrite = { host: 'm3', run: `echo x > ${JOURNAL}/VERSION` };
  expect(await lastSaw('quorate/hdfs-ha-tuned', overwrite, REDUNDANT)).toContain(
    'VERSION is corrupt',
  );
});

test('a DataNode must be able to write to its volume', async () => {
  const cluster = { ...ONE_NAMENODE, 'service-accounts': true };
  const takeOver = { host: 'd1', run: 'chown -R root /root/hdfs/datanode' };
  expect(await lastSaw(cluster, takeOver, REDUNDANT)).toContain('d1 as live, but it may not write');
});

test.each([
  [`rm ${ZK_DATA}/log.*`, 'log.* is missing'],
  [`rm ${ZK_DATA}/snapshot.*`, 'snapshot.* is missing'],
  [rot(`$(ls ${ZK_DATA}/log.* | tail -1)`, 40), 'log.* is corrupt'],
  [`echo x > ${ZK_DATA}/currentEpoch`, 'Epoch is corrupt'],
])('a ZooKeeper server does not count after `%s`, until it has synced again', async (run, saw) => {
  const damage = [
    { host: 'm1', run: 'zkCli.sh create /a x' },
    { host: 'm1', run },
  ];
  expect(await lastSaw('quorate/zookeeper', ...damage, REDUNDANT)).toContain(saw);

  const reset = { host: 'm1', run: `zkServer.sh stop; rm -r ${ZK_DATA}; zkServer.sh start` };
  expect(
    await lastSaw('quorate/zookeeper', ...damage, reset, { ...REDUNDANT, within: '1m' }),
  ).toBeUndefined();
});

test('a ZooKeeper server derives a missing epoch from its last transaction', async () => {
  const run = `zkCli.sh create /a x; rm ${ZK_DATA}/acceptedEpoch`;
  expect(await lastSaw('quorate/zookeeper', { host: 'm1', run }, REDUNDANT)).toBeUndefined();
});

test('a NameNode needs one of its directories', async () => {
  const cluster = {
    ...ONE_NAMENODE,
    conf: { 'hdfs-site.xml': { 'dfs.namenode.name.dir': '/n1,/n2' } },
  };
  const remove = (paths: string) => ({ host: 'nn', run: `rm -r ${paths}` });
  expect(await lastSaw(cluster, remove('/n1'), REDUNDANT)).toBeUndefined();
  expect(await lastSaw(cluster, remove('/n1 /n2'), REDUNDANT)).toContain('/n1/current is missing');
});

test('old snapshots and logs of ZooKeeper may be purged', async () => {
  const cluster = { extends: 'quorate/zookeeper', conf: { 'zoo.cfg': { snapCount: 10 } } };
  const write = { host: 'm1', run: 'for i in $(seq 40); do echo create /n$i; done | zkCli.sh' };
  const purge = {
    host: 'm1',
    run: `test $(ls ${ZK_DATA}/snapshot.* | wc -l) -gt 3 && zkCleanup.sh -n 3 && ls ${ZK_DATA}/snapshot.* | wc -l`,
    expect: { contains: '3' },
  };
  expect(await lastSaw(cluster, write, purge, { ...REDUNDANT, for: '5s' })).toBeUndefined();
});

test('a JournalNode needs its segments, except those before the checkpoints', async () => {
  const roll = { host: 'c1', run: 'hdfs dfs -mkdir /a; hdfs dfsadmin -rollEdits' };
  const clean = { host: 'm3', run: `rm ${JOURNAL}/edits_0*` };
  expect(await lastSaw('quorate/hdfs-ha-tuned', roll, clean, REDUNDANT)).toMatch(
    /JournalNode on m3 as in sync, but .*edits_0.* is missing/,
  );

  const conf = {
    'hdfs-site.xml': { 'dfs.namenode.checkpoint.period': 60, 'dfs.journalnode.enable.sync': false },
  };
  const old = { host: 'm3', run: `rm $(ls ${JOURNAL}/edits_0* | head -1)` };
  expect(
    await lastSaw({ extends: 'quorate/hdfs-ha-tuned', conf }, roll, { wait: '4m' }, old, REDUNDANT),
  ).toBeUndefined();
});

test('a JournalNode needs the segment that it is writing', async () => {
  const empty = { host: 'm3', run: `truncate -s 8 ${JOURNAL}/edits_inprogress_*` };
  expect(await lastSaw('quorate/hdfs-ha-tuned', empty, REDUNDANT)).toContain(
    'is corrupt or unreadable',
  );
});

test.each([
  ['/hbase/data/default/t/*/f/*', /could recover them: \/hbase\/data\/default\/t\/.* is missing/],
  ['/hbase/WALs/m3*/*', /on m3 .* \/hbase\/WALs\/.* is missing/],
  ['/hbase/oldWALs', /^$/],
])('HBase after the removal of %s', async (path, saw) => {
  const store = {
    host: 'c1',
    run: 'hbase shell -n',
    stdin: "create 't', 'f'\nput 't', 'a', 'f:q', 'v'\nflush 't'\n",
  };
  const remove = { host: 'c1', run: `hdfs dfs -rm -r '${path}'` };
  expect((await lastSaw('quorate/hbase-tuned', store, remove, REDUNDANT)) ?? '').toMatch(saw);
});

test('a cloned table needs the archived file to which it links', async () => {
  const stdin =
    "create 't', 'f'\nput 't', 'a', 'f:q', 'v'\nsnapshot 't', 's'\nclone_snapshot 's', 'c'\ndisable 't'\ndrop 't'\n";
  const clone = { host: 'c1', run: 'hbase shell -n', stdin };
  const remove = (path: string) => ({ host: 'c1', run: `hdfs dfs -rm -r /hbase/${path}` });
  expect(await lastSaw('quorate/hbase-tuned', clone, remove('oldWALs'), REDUNDANT)).toBeUndefined();
  expect(await lastSaw('quorate/hbase-tuned', clone, remove('archive/data'), REDUNDANT)).toContain(
    'is missing',
  );
});

test('HBase must be able to read its files', async () => {
  const cluster = { extends: 'quorate/hbase-tuned', 'service-accounts': true };
  const lockOut = { host: 'c1', run: 'HADOOP_USER_NAME=hdfs hdfs dfs -chown -R hdfs /hbase' };
  expect(await lastSaw(cluster, REDUNDANT, lockOut, REDUNDANT)).toContain(
    'is corrupt or unreadable',
  );
});

test.each([
  "hdfs dfs -truncate -w 0 '/hbase/data/default/t/*/f/*'",
  'for m in m1 m2; do curl -s -X DELETE "http://$m:9870/webhdfs/v1/hbase/data/default/t?op=DELETE&recursive=true&user.name=root"; done',
])('HBase has lost a file after `%s`', async (run) => {
  const stdin = "create 't', 'f'\nput 't', 'a', 'f:q', 'v'\nflush 't'\n";
  const store = { host: 'c1', run: 'hbase shell -n', stdin };
  expect(await lastSaw('quorate/hbase-tuned', store, { host: 'c1', run }, REDUNDANT)).toContain(
    'no other could recover them',
  );
});

test('a ZooKeeper server needs the log of an earlier epoch', async () => {
  const timeline = [
    { host: 'm1', run: 'zkCli.sh create /a x' },
    { host: ['m1', 'm2', 'm3'], run: 'zkServer.sh stop' },
    { heal: 'daemons' },
    { expect: { cluster: 'whole' }, within: '1m' },
    { host: 'm1', run: 'for i in $(seq 600); do echo "create /n$i x"; done | zkCli.sh' },
    { host: 'm1', run: `rm ${ZK_DATA}/log.100000001` },
  ];
  expect(await lastSaw('quorate/zookeeper', ...timeline, REDUNDANT)).toContain('log.* is missing');
});

test('a log that begins at `testingonly.initialZxid` is complete', async () => {
  const conf = { 'zoo.cfg': { 'testingonly.initialZxid': 4294966995 } };
  const touch = {
    host: 'm1',
    run: `zkCli.sh create /a x; zkCleanup.sh -n 3; touch ${ZK_DATA}/note`,
  };
  expect(await lastSaw({ extends: 'quorate/zookeeper', conf }, touch, REDUNDANT)).toBeUndefined();
});

test('the disk of a server that has left the ensemble does not matter', async () => {
  const cluster = {
    extends: 'quorate/zookeeper',
    hosts: { m4: { roles: ['QuorumPeerMain'] } },
    conf: { 'zoo.cfg': { reconfigEnabled: true, skipACL: 'yes' } },
  };
  const timeline = [
    { host: 'm1', run: 'zkCli.sh reconfig -remove 4' },
    { wait: '10s' },
    { host: 'm4', run: `rm -r ${ZK_DATA}` },
  ];
  expect(await lastSaw(cluster, ...timeline, REDUNDANT)).toBeUndefined();
});
