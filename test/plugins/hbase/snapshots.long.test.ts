/** Snapshots and replication where something else happens to the tables: splits, deaths, cleaners. */

import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const CLUSTER = fileURLToPath(new URL('../../../clusters/hbase/cluster.yaml', import.meta.url));

const SECOND = {
  'hbase-site.xml': {
    'zookeeper.znode.parent': '/hbase-2',
    'hbase.rootdir': 'hdfs://m1:9000/hbase-2',
  },
  regionservers: 'n1\n',
};
const TWO_CLUSTERS = {
  extends: CLUSTER,
  hosts: { n1: { roles: ['HMaster', 'HRegionServer'], conf: SECOND } },
};

/** Runs commands of the shell; the first that fails ends the test. */
const shell = (host: string, commands: string) => ({
  host,
  run: `hbase shell -n <<'END'\n${commands}\nEND`,
});

/** Each key of a table, with its regions. [commands, what the shell returns in the end] */
const AFTER_CHANGES: readonly (readonly [string, string, readonly string[]])[] = [
  [
    'a region that was split since is one region again, with the families that it had',
    "disable 't'\nrestore_snapshot 'whole'\nenable 't'\nsleep 3\nlist_regions 't'\nscan 't'",
    [' 1 rows', ' a column=g:q,', '5 row(s)'],
  ],
  [
    'and two regions with the snapshot of its halves',
    "disable 't'\nrestore_snapshot 'halves'\nenable 't'\nsleep 3\nlist_regions 't'\ncount 't'",
    [' 2 rows', '=> 5'],
  ],
  [
    'a clone can be split, cloned again, and outlives the table that it came from',
    "clone_snapshot 'halves', 'u'\nsplit 'u', 'b'\nsleep 3\nsnapshot 'u', 'ofu'\nclone_snapshot 'ofu', 'v'\ndisable 't'\ndrop 't'\nmajor_compact 'u'\nsleep 2\ndisable 'u'\ntruncate 'u'\ncount 'v'",
    ['=> 5'],
  ],
];

test('a snapshot keeps the contents of the table, whatever happens to its regions', async () => {
  const timeline = [
    shell(
      'm1',
      `create 't', 'f', 'g'
%w[a d k p x].each { |row| put 't', row, 'f:q', row }
put 't', 'a', 'g:q', 'other'
snapshot 't', 'whole'
split 't', 'k'
sleep 3
snapshot 't', 'halves'
put 't', 'b', 'f:q', 'new'
alter 't', 'delete' => 'g'
split 't', 'p'
sleep 3`,
    ),
    ...AFTER_CHANGES.map(([note, commands, contains]) => ({
      note,
      ...shell('m1', commands),
      expect: { stdout: { contains } },
    })),
    { host: 'm1', run: 'hbase hbck', expect: { stdout: { contains: 'Status: OK' } } },
  ];
  const run = await play({ cluster: CLUSTER, timeline });
  run.expectPassed();
});

/** What happens between the snapshot and the death of the server that has the newer edits in its log. */
const RESTORES: readonly (readonly [string, string])[] = [
  ['that moves away', "restore_snapshot 's'\nenable 't'\ndecommission_regionservers 'm2', true"],
  ['that was deleted', "drop 't'\nrestore_snapshot 's'"],
];

test.each(RESTORES)(
  'a crash brings no edits back to a restored table %s',
  async (_which, restore) => {
    const timeline = [
      shell(
        'm1',
        `create 't', 'f'
put 't', 'a', 'f:q', 'old'
snapshot 't', 's'
put 't', 'a', 'f:q', 'new'
disable 't'
${restore}
put 't', 'b', 'f:q', 'kept'`,
      ),
      { wait: '5s' },
      { fault: 'kill', process: 'HRegionServer', host: 'm2' },
      { wait: { event: 'hbase/server-recovered' }, within: '60s' },
      {
        ...shell('m1', "disable 't'\nenable 't'\nscan 't'"),
        expect: { stdout: { contains: ['value=old', 'value=kept'] } },
      },
    ];
    const run = await play({ cluster: CLUSTER, timeline });
    run.expectPassed();
  },
);

test('a master that dies leaves no half snapshot, and its name is free', async () => {
  const background = `(sleep 1; echo "snapshot 't', 's'" | hbase shell) > first.txt 2>&1 &`;
  const timeline = [
    shell(
      'm1',
      "create 't', 'f', SPLITS => ['h', 'p']\n%w[a h p].each { |r| put 't', r, 'f:q', 1 }",
    ),
    { host: 'm2', run: background },
    { wait: { event: 'hbase/snapshot-joined', host: 'm3' }, within: '5s' },
    { fault: 'kill', process: 'HMaster', host: 'm1' },
    { wait: '70s' },
    { ...shell('m2', 'list_snapshots\nlist_locks'), expect: { stdout: { contains: '0 row(s)' } } },
    {
      ...shell('m2', "snapshot 't', 's'\nclone_snapshot 's', 'u'\ncount 'u'"),
      expect: { stdout: { contains: '=> 3' } },
    },
  ];
  const run = await play({ cluster: CLUSTER, timeline });
  run.expectPassed();
});

/** [what happens, the timeline] */
const DISTURBED: readonly (readonly [string, readonly object[]])[] = [
  [
    'a snapshot ends before they have done their part',
    [
      { host: 'm1', run: `(sleep 1; echo "snapshot 't', 's'" | hbase shell -n) > out.txt 2>&1 &` },
      { wait: { event: 'hbase/snapshot-joined', host: 'm3' }, within: '5s' },
      { fault: 'pause', process: 'NameNode', host: 'm1', for: '20s' },
    ],
  ],
  [
    'a peer is removed while they send edits to it',
    [
      {
        host: 'm1',
        run: `hbase shell -n > out.txt 2>&1 <<'END' &
1000.times { |n| put 't', "#{%w[a k z][n % 3]}#{n}", 'f:q', 1 }
END
hbase shell -n <<'END'
add_peer '1', CLUSTER_KEY => 'm1,m2,m3:2181:/hbase-2'
enable_table_replication 't'
5.times { |n| sleep 0.5; remove_peer '1'; add_peer '1', CLUSTER_KEY => 'm1,m2,m3:2181:/hbase-2' }
END`,
      },
    ],
  ],
];

test.each(DISTURBED)('RegionServers survive when %s', async (_what, steps) => {
  const conf = { 'hbase-site.xml': { 'hbase.snapshot.master.timeout.millis': 5_000 } };
  const created = `create 't', 'f', SPLITS => ['h', 'p']
%w[a h p].each { |r| put 't', r, 'f:q', 1 }`;
  const run = await play({
    cluster: { ...TWO_CLUSTERS, conf },
    timeline: [shell('m1', created), ...steps, { wait: '30s' }],
    eventually: { count: 'HRegionServer', is: 4 },
  });
  run.expectPassed();
});

test('store files stay in the archive until no snapshot and no clone needs them', async () => {
  const archived = "hdfs dfs -ls -R /hbase/archive | grep -c '/f/[0-9a-f]*$'";
  const timeline = [
    shell(
      'm1',
      `%w[kept gone].each { |t| create t, 'f' }
%w[kept gone].each { |t| put t, 'a', 'f:q', 1 }
snapshot 'kept', 'forever'
snapshot 'gone', 'short', TTL => 60
clone_snapshot 'forever', 'copy'
%w[kept gone].each { |t| disable t }
%w[kept gone].each { |t| drop t }`,
    ),
    { host: 'm1', run: archived, expect: '2' },
    { wait: '45m', note: 'The snapshot with a TTL is gone, and then its file.' },
    { host: 'm1', run: archived, expect: '1' },
    shell('m1', "delete_snapshot 'forever'"),
    { wait: '20m', note: 'The clone still needs the other one.' },
    { host: 'm1', run: archived, expect: '1' },
    shell('m1', "count 'copy'\ndisable 'copy'\ndrop 'copy'"),
    { wait: '25m' },
    { host: 'm1', run: archived, expect: '0', exit: 1 },
  ];
  const run = await play({ cluster: CLUSTER, timeline });
  run.expectPassed();
});

test('clusters that replicate to each other converge, without a replication loop', async () => {
  const peer = (znode: string): string =>
    `add_peer '1', CLUSTER_KEY => 'm1,m2,m3:2181:${znode}'\nenable_table_replication 't'`;
  const timeline = [
    shell('m1', `create 't', 'f'\n${peer('/hbase-2')}`),
    shell('n1', `${peer('/hbase')}\nput 't', 'n', 'f:q', 1`),
    shell('m1', "put 't', 'm', 'f:q', 1\nincr 't', 'both', 'f:n', 5"),
    { wait: '5s' },
    ...['m1', 'n1'].map((host) => ({
      ...shell(host, "count 't'\nget_counter 't', 'both', 'f:n'"),
      expect: { stdout: { contains: ['=> 3', 'COUNTER VALUE = 5'] } },
    })),
  ];
  const run = await play({ cluster: TWO_CLUSTERS, timeline });
  run.expectPassed();
  const sent = run
    .events('hbase/edits-replicated')
    .reduce((sum, event) => sum + Number(event.data.edits), 0);
  expect(sent).toBeLessThanOrEqual(6);
});
