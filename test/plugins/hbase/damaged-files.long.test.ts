/** The files that HBase reads when a master starts or a region opens: missing, empty, and cut short. */

import { describe, test } from 'vitest';
import { play } from '../../support/play.ts';

const CLUSTER = {
  plugins: ['zookeeper', 'hdfs-ha', 'hbase'],
  hosts: { m1: { roles: ['QuorumPeerMain', 'NameNode', 'DataNode', 'HMaster', 'HRegionServer'] } },
  conf: {
    workers: 'm1\n',
    regionservers: 'm1\n',
    'core-site.xml': { 'fs.defaultFS': 'hdfs://m1:9000' },
    'hdfs-site.xml': { 'dfs.replication': 1 },
    'hbase-site.xml': {
      'hbase.cluster.distributed': true,
      'hbase.rootdir': 'hdfs://m1:9000/hbase',
      'hbase.zookeeper.quorum': 'm1',
    },
  },
};
const TABLE = '/hbase/data/default/t';

const run = (line: string, more = {}) => ({ host: 'm1', run: line, ...more });
const shell = (line: string, says = '', exit = 0) =>
  run('hbase shell -n', {
    stdin: `${line}\n`,
    exit,
    ...(says && { expect: { output: { contains: says } } }),
  });
const logs = (log: string, contains: string) => ({
  expect: { log, host: 'm1', contains },
  within: '1m',
});
/** Replaces a file of HDFS with what `filter` leaves of it. */
const damage = (pattern: string, filter: string) =>
  run(
    `file=$(hdfs dfs -ls -C '${pattern}'); hdfs dfs -cat $file | ${filter} > part; hdfs dfs -put -f part $file`,
  );

async function check(...steps: readonly object[]): Promise<void> {
  const table = shell(
    "create 't', 'f'; ['a', 'h', 'z'].each { |r| put 't', r, 'f:q', '1' }; flush 't'",
  );
  const played = await play(
    { cluster: CLUSTER, timeline: [table, ...steps] },
    { executor: 'inline' },
  );
  played.expectPassed();
}

test('a store file that ends after a whole row does not open either', () =>
  check(
    shell("disable 't'"),
    damage(`${TABLE}/*/f`, 'head -n 2'),
    run(`echo "enable 't'" | timeout 10 hbase shell -n`, { exit: 124 }),
    logs('HRegionServer', 'CorruptHFileException: Problem reading HFile Trailer'),
  ));

test('an empty store file is skipped with a warning, and its rows are lost', () =>
  check(
    shell("disable 't'"),
    damage(`${TABLE}/*/f`, 'head -c 0'),
    shell("enable 't'; count 't'", '0 row(s)'),
    logs('HRegionServer', 'because it is empty. HBASE-646 DATA LOSS?'),
  ));

describe('regions that still refer to their parent', () => {
  const split = [shell("compaction_switch false; split 't', 'm'"), { wait: '5s' }];
  const parentFiles = (count: number) =>
    run(`hdfs dfs -ls -C '${TABLE}/*/f' | grep -c '/[0-9a-f]*$'`, { expect: `${count}` });

  test('keep it from the janitor, and cannot be split, until they are compacted', () =>
    check(
      ...split,
      shell("split 't', 'd'", 'NOT splittable', 1),
      shell('catalogjanitor_run'),
      parentFiles(1),
      shell("compaction_switch true; compact 't'"),
      { wait: '5s' },
      shell('catalogjanitor_run'),
      parentFiles(2),
      shell("split 't', 'd'; count 't'", '3 row(s)'),
    ));

  test('have each row once in a snapshot', () =>
    check(
      ...split,
      shell("snapshot 't', 's'; clone_snapshot 's', 'copy'; count 'copy'", '3 row(s)'),
    ));
});

describe('a master that starts', () => {
  const restartedAfter = (change: object) => [run('stop-hbase.sh'), change, run('start-hbase.sh')];

  test.each(['head -c 0', 'head -c 40'])(
    'has no table whose descriptor went through `%s`',
    (filter) =>
      check(
        ...restartedAfter(damage(`${TABLE}/.tabledesc`, filter)),
        logs('HMaster', 'due to EOF, it should be half written'),
        { expect: { count: 'active HMaster', is: 1 }, within: '1m' },
        shell('list', '0 row(s)'),
      ),
  );

  test('ends if `hbase.id` is cut short', () =>
    check(
      ...restartedAfter(damage('/hbase/hbase.id', 'head -c 20')),
      logs('HMaster', 'IOException: content=PBUF'),
      {
        expect: { process: 'HMaster', host: 'm1', is: 'gone' },
        within: '1m',
      },
    ));
});

test('a damaged snapshot cannot be cloned, or is not listed', () =>
  check(
    shell("snapshot 't', 's'"),
    damage('/hbase/.hbase-snapshot/s/data.manifest', 'head -c 30'),
    shell("clone_snapshot 's', 'copy'", 'unable to parse data manifest', 1),
    damage('/hbase/.hbase-snapshot/s/.snapshotinfo', 'head -c 0'),
    shell('list_snapshots', '0 row(s)'),
  ));
