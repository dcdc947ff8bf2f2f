/** Small damages to a working HDFS: where Hadoop 3.3.6 refuses or breaks, so does the model. */

import { describe, expect, test } from 'vitest';
import { play } from '../../support/play.ts';
import { on, onPair } from './pair.ts';

const NAME_DIR = '/root/hdfs/namenode';
const BLOCK = '$(find /root/hdfs/datanode -name blk_1073741825)';
const says = (...contains: string[]) => ({ output: { contains } });
const fails = (host: string, run: string, ...lines: string[]) =>
  on(host, `! ${run}`, says(...lines));
const logs = (log: string, host: string, contains: string) => ({
  expect: { log, host, contains },
  within: '40s',
});
const isGone = (process: string, host: string) => ({
  expect: { process, host, is: 'gone' },
  within: '10s',
});
const FAILOVER = 'hdfs haadmin -failover nn1 nn2';

const passesOnPair: typeof onPair = async (...given) => (await onPair(...given)).expectPassed();

/** One NameNode on m1, and DataNodes on m1 and m2. */
async function passesOnSingle(timeline: readonly unknown[], hdfs: object = {}, start = 'running') {
  const conf = {
    workers: 'm1\nm2\n',
    'core-site.xml': { 'fs.defaultFS': 'hdfs://m1:9000' },
    'hdfs-site.xml': {
      'dfs.replication': 1,
      'dfs.namenode.name.dir': NAME_DIR,
      'dfs.datanode.data.dir': '/root/hdfs/datanode',
      ...hdfs,
    },
  };
  const run = await play({
    cluster: { plugins: ['hdfs-ha'], hosts: ['m1', 'm2'], conf },
    start,
    timeline,
  } as never);
  return run.expectPassed();
}

describe('a damaged replica', () => {
  const put = on('m1', 'echo hello | hdfs dfs -put - /a');

  test.each([
    ['changed', `echo jello > ${BLOCK}`, 'm2', 'report corrupt BP-'],
    [
      'shortened',
      `echo he > ${BLOCK}`,
      'm1',
      'on-disk length 3 is shorter than NameNode recorded length 6',
    ],
    ['deleted', `rm ${BLOCK}`, 'm1', "the block file doesn't exist, or is not accessible"],
  ])('that is %s is reported when it is copied', async (_, damage, host, line) => {
    await passesOnSingle([
      put,
      on('m1', `${damage}; hdfs fsck /a; hdfs dfs -setrep 2 /a`, says('is HEALTHY')),
      logs('DataNode', host, line),
      fails('m1', 'hdfs fsck /a', 'is CORRUPT'),
    ]);
  });

  test('whose files are gone is missing after the first read', async () => {
    await passesOnSingle([
      put,
      fails('m1', `{ rm ${BLOCK}*; hdfs dfs -cat /a; }`, 'Could not obtain block'),
      fails('m1', 'hdfs fsck /a', 'MISSING 1 blocks'),
    ]);
  });
});

describe('a name directory', () => {
  test.each([`${NAME_DIR}/current`, `${NAME_DIR}/current/edits_inprogress_*`])(
    'loses %s under the active NameNode, which writes on',
    async (path) => {
      const isLost = path.endsWith('current');
      await passesOnPair([
        on('m1', `rm -r ${path}; hdfs dfs -mkdir /a`),
        on('m1', 'hdfs dfsadmin -fs hdfs://m1:9000 -rollEdits || true'),
        logs('NameNode', 'm1', 'Unable to finalize edits file'),
        ...(isLost
          ? [
              logs('NameNode', 'm1', 'too few journals successfully started'),
              isGone('NameNode', 'm1'),
            ]
          : [on('m1', 'hdfs dfs -mkdir /a/b')]),
      ]);
    },
  );

  test('that is gone has no space, so the NameNode is unhealthy', async () => {
    await passesOnPair([
      on('m2', `hdfs haadmin -checkHealth nn2; rm -r ${NAME_DIR}`),
      fails('m2', 'hdfs haadmin -checkHealth nn2', 'The NameNode has no resources available'),
    ]);
  });

  test('that was emptied on the standby ends it at the failover', async () => {
    await passesOnPair([
      fails('m2', `{ rm -r ${NAME_DIR}/*; ${FAILOVER}; }`, 'Failover failed'),
      logs('NameNode', 'm2', 'too few journals successfully started'),
    ]);
  });

  test('does not count with an empty seen_txid, or if it is a file', async () => {
    await passesOnPair([
      on('m2', `hdfs --daemon stop namenode; : > ${NAME_DIR}/current/seen_txid`),
      fails(
        'm2',
        'hdfs namenode',
        'Unable to determine the max transaction ID',
        'No valid image files found',
      ),
      fails('m2', `{ rm -r ${NAME_DIR}; touch ${NAME_DIR}; hdfs namenode; }`, 'is not a directory'),
    ]);
  });

  test('is filled again from a second one', async () => {
    const restartWithout = (dir: string) =>
      on(
        'm1',
        `hdfs --daemon stop namenode; rm -r ${dir}/*; hdfs --daemon start namenode; sleep 5; hdfs dfs -ls /a`,
      );
    const dirs = { 'dfs.namenode.name.dir': '/one,/two' };
    await passesOnSingle(
      [on('m1', 'hdfs dfs -mkdir /a'), restartWithout('/one'), restartWithout('/two')],
      dirs,
    );
  });
});

test('JournalNodes write on to deleted files, and the NameNode ends at the next roll', async () => {
  const wipe = 'rm -r /tmp/hadoop/dfs/journalnode/*';
  await passesOnPair([
    ...['m2', 'm3'].map((host) => on(host, wipe)),
    on('m1', 'hdfs dfs -mkdir /a /b; timeout 5 hdfs dfsadmin -rollEdits || true'),
    logs('NameNode', 'm1', 'Error: finalize log segment'),
    isGone('NameNode', 'm1'),
  ]);
});

test('JournalNodes with an empty file of their epoch accept no new writer', async () => {
  const damage = `hdfs --daemon stop journalnode
    : > /tmp/hadoop/dfs/journalnode/hdfs-cluster/current/last-promised-epoch
    hdfs --daemon start journalnode`;
  await passesOnPair([
    on('m1', 'hdfs haadmin -transitionToStandby nn1'),
    ...['m2', 'm3'].map((host) => on(host, damage)),
    { wait: '15s' },
    fails('m1', 'hdfs haadmin -transitionToActive nn1'),
    logs('NameNode', 'm1', 'java.lang.NumberFormatException: null'),
  ]);
});

test('a standby with a lower limit ends at an edit beyond it, and gets past it at its start', async () => {
  const conf = { 'hdfs-site.xml': { 'dfs.namenode.fs-limits.max-directory-items': 1 } };
  await passesOnPair(
    [
      fails('m1', `{ hdfs dfs -mkdir /a /b; ${FAILOVER}; }`, 'Failover failed'),
      logs('NameNode', 'm2', 'The directory item limit of / is exceeded: limit=1 items=1'),
      isGone('NameNode', 'm2'),
      on('m2', 'hdfs --daemon start namenode; sleep 5; hdfs haadmin -getServiceState nn2'),
      logs('NameNode', 'm2', 'FSDirectory.verifyMaxDirItems: '),
    ],
    { hosts: { m2: { conf } } },
  );
});

describe('names', () => {
  test('a standby that cannot resolve one JournalNode does not become active', async () => {
    await passesOnPair([
      // Its JVM has cached the name for up to 30 s.
      fails('m2', `{ sed -i /m3/d /etc/hosts; sleep 30; ${FAILOVER}; }`, 'Failover failed'),
      logs('NameNode', 'm2', 'Caused by: java.net.UnknownHostException: m3:8485'),
      isGone('NameNode', 'm2'),
      fails('m2', 'hdfs namenode', 'Unable to construct journal, qjournal://'),
    ]);
  });

  test('tools on a host without a NameNode say so', async () => {
    await passesOnPair([
      fails(
        'm3',
        'hdfs namenode -bootstrapStandby',
        "Could not determine own NN ID in namespace 'hdfs-cluster'",
      ),
      fails('m3', 'hdfs namenode', 'Failed to start namenode'),
    ]);
  });
});

describe('lists of hosts', () => {
  const report = (host: string, ...lines: string[]) =>
    on(host, `hdfs dfsadmin -report`, says(...lines));

  test('a standby without the exclude file uses the excluded DataNode after a failover', async () => {
    await passesOnPair(
      [
        logs('NameNode', 'm2', 'error reading hosts files'),
        fails(
          'm1',
          '{ echo m3 > /out; hdfs dfsadmin -refreshNodes; }',
          'Refresh nodes failed for m2',
          '/out',
        ),
        report('m1', 'Decommission Status : Decommission'),
        on('m1', `${FAILOVER}; hdfs dfsadmin -report | grep -c ': Normal'`, says('3\n')),
      ],
      { hdfs: { 'dfs.hosts.exclude': '/out' } },
    );
  });

  test('entries count by address; unknown ones are dropped, and absent hosts are dead', async () => {
    await passesOnPair(
      [
        on(
          'm1',
          'echo m1 m2:9866 m3:1 m4 nowhere > /in; scp /in m2:/in; hdfs dfsadmin -refreshNodes',
        ),
        logs(
          'NameNode',
          'm1',
          'Failed to resolve address `nowhere` in `/in`. Ignoring in the included list.',
        ),
        report('m1', 'Live datanodes (2)', 'Dead datanodes (2)', 'Hostname: m4'),
      ],
      { hdfs: { 'dfs.hosts': '/in' }, hosts: { m4: {} }, workers: 'm1\nm2\nm3\n' },
    );
  });
});

test('daemons refuse values that are out of range', async () => {
  const refusals = [
    ['namenode', 'dfs.namenode.replication.min=0', 'dfs.namenode.replication.min = 0 <= 0'],
    ['namenode', 'dfs.namenode.replication.min=600', 'min = 600 > dfs.replication.max = 512'],
    ['namenode', 'dfs.replication=0', 'maintenance.replication.min = 1 > dfs.replication = 0'],
    ['namenode', 'dfs.namenode.num.checkpoints.retained=0', 'Must retain at least one checkpoint'],
    ['namenode', 'dfs.namenode.stale.datanode.interval=0', "interval = '0' is invalid"],
    ['namenode', 'dfs.namenode.invalidate.work.pct.per.iteration=32', "= '32' is invalid"],
    ['namenode', 'dfs.namenode.fs-limits.max-directory-items=0', 'greater than 6400000'],
    [
      'namenode',
      'dfs.namenode.edits.dir.required=/nfs',
      'Required edits directory file:/nfs not found',
    ],
    ['datanode', 'dfs.datanode.failed.volumes.tolerated=1', 'number of configured volumes (1).'],
    ['datanode', 'dfs.datanode.failed.volumes.tolerated=-2', 'greater than or equal to -1'],
  ] as const;
  for (const [daemon, setting, line] of refusals) {
    await passesOnSingle(
      [fails('m1', `hdfs ${daemon}`, line)],
      Object.fromEntries([setting.split('=')]),
      'configured',
    );
  }
});

test('a DataNode with one directory of another cluster ends, unless that is tolerated', async () => {
  const damage = on(
    'm2',
    `hdfs --daemon stop datanode; sed -i s/CID-/CID-0/ /two/current/VERSION; hdfs --daemon start datanode; sleep 10`,
  );
  const dirs = { 'dfs.datanode.data.dir': '/one,/two' };
  await passesOnSingle(
    [damage, logs('DataNode', 'm2', 'Too many failed volumes'), isGone('DataNode', 'm2')],
    dirs,
  );
  const serves = { expect: { role: 'DataNode', host: 'm2', is: 'serving' } };
  await passesOnSingle([damage, serves], { ...dirs, 'dfs.datanode.failed.volumes.tolerated': -1 });
});

test('options have their effect, or the result says that they have none', async () => {
  const safely = 'hdfs dfs -D hadoop.shell.safely.delete.limit.num.files=1 -rm -r -safely /d';
  const { result } = await passesOnSingle([
    on('m1', 'hdfs dfs -mkdir /d; echo 1 | hdfs dfs -put -l - /d/a; hdfs dfs -cp /d/a /d/b.gz'),
    on('m1', 'hdfs dfs -checksum -v /d/a', says('\tBlockSize=134217728\n')),
    on('m1', 'hdfs dfs -text /d/*; hdfs dfs -get -crc /d/a; hdfs dfsadmin -metasave f'),
    on('m1', 'hdfs --loglevel WARN dfs -libjars a.jar -ls /'),
    on(
      'm1',
      'hdfs dfsadmin -report -inmaintenance | tail -n 2',
      says('In maintenance datanodes (0):'),
    ),
    on(
      'm1',
      `echo n | ${safely}`,
      says('Proceed deleting 2 files?', 'Delete aborted at user request.'),
    ),
    on('m1', `echo y | ${safely}`, says('Deleted /d')),
  ]);
  expect(result.caveats?.map(({ name }) => name)).toEqual([
    'hdfs dfs -put -l',
    'hdfs dfs -text',
    'hdfs dfs -get -crc',
    'hdfs dfsadmin -metasave',
    'The log level WARN',
    '-libjars',
  ]);
});

test('a malformed number ends a daemon, and a suspicious one gets a note', async () => {
  const set = (key: string, value: string) =>
    `hdfs --daemon stop datanode; sed -i 's#</configuration>#<property><name>${key}</name><value>${value}</value></property>&#' $HADOOP_HOME/etc/hadoop/hdfs-site.xml`;
  const key = 'dfs.datanode.directoryscan.threads';
  const { result } = await passesOnSingle([
    fails('m1', `{ ${set(key, '2 threads')}; hdfs datanode; }`, 'For input string: "2 threads"'),
    on('m2', `${set(key, '0')}; hdfs --daemon start datanode`),
    { expect: { role: 'DataNode', host: 'm2', is: 'serving' }, within: '20s' },
  ]);
  expect(result.caveats).toMatchObject([{ name: `${key}=0`, hosts: ['m2'] }]);
});
