/** Where a real HDFS fails, a run either fails too or gets a note. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

type Step = Readonly<Record<string, unknown>>;

const PUT = 'hdfs dfs -put /etc/hosts';
const sh = (run: string, rest: Step = {}): Step => ({ host: 'm1', run, ...rest });
const failsWith = (text: string): Step => ({ exit: 1, expect: { stderr: { contains: text } } });

async function notesOf(timeline: readonly Step[], keys: Step = {}, moreHosts: Step = {}) {
  const run = await play({
    cluster: {
      hosts: { m1: { roles: ['NameNode', 'DataNode'] }, ...moreHosts },
      conf: { 'hdfs-site.xml': { 'dfs.datanode.data.dir': '/data', ...keys } },
    },
    timeline,
  } as Parameters<typeof play>[0]);
  run.expectPassed();
  return (run.result.caveats ?? []).map(({ name }) => name);
}

test('a new segment with less than 1 MiB of free space gets a note', async () => {
  const notes = await notesOf(
    [{ fault: 'disk', host: 'm1', is: 'full', free: '500KB' }, sh('hdfs dfsadmin -rollEdits')],
    { 'dfs.namenode.resource.du.reserved': 1 },
  );
  expect(notes).toEqual(['the preallocation of edit logs']);
});

test.each([
  ['closed', `${PUT} /first`, []],
  [
    'open',
    '(seq 1 30000; sleep 60) | hdfs dfs -put - /first &',
    ['the space that open blocks reserve'],
  ],
])('with room for one block, a write beside a file that is %s', async (_, first, expected) => {
  const notes = await notesOf([
    { fault: 'disk', host: 'm1', is: 'full', free: '200MB' },
    sh(first),
    { wait: '5s' },
    sh(`${PUT} /second`),
  ]);
  expect(notes).toEqual(expected);
});

test('an unanswered prompt and older files get notes', async () => {
  const notes = await notesOf([
    sh('hdfs --daemon stop datanode'),
    sh("sed -i 's/=-57/=-56/' /data/current/BP-*/current/VERSION"),
    sh('hdfs --daemon start datanode; sleep 5; hdfs --daemon stop namenode'),
    sh('hdfs namenode -format </dev/null', { exit: 1 }),
  ]);
  expect(notes).toEqual(["the upgrade of a DataNode's files", 'a prompt without input']);
});

test('the recovery of an erasure-coded file gets a note', async () => {
  const notes = await notesOf(
    [
      sh('hdfs ec -enablePolicy -policy XOR-2-1-1024k'),
      sh('hdfs ec -setPolicy -path / -policy XOR-2-1-1024k'),
      sh('(head -c 2200000 /dev/zero; sleep 60) | hdfs dfs -put -d - /file &'),
      { wait: '5s' },
      sh('hdfs debug recoverLease -path /file'),
    ],
    {},
    { 'w[1:2]': { roles: ['DataNode'] } },
  );
  expect(notes).toEqual(['the recovery of a block group']);
});

test.each(['/a', '/a/b', '/a/b/c'])(
  'a deleted file counts once towards the quota of %s, until its last snapshot is gone',
  async (directory) => {
    const directories = 5 - directory.split('/').length;
    const notes = await notesOf([
      sh('hdfs dfs -mkdir -p /a/b/c && hdfs dfs -touchz /a/b/c/old'),
      sh(`hdfs dfsadmin -setQuota ${directories + 2} ${directory}`),
      sh('hdfs dfsadmin -allowSnapshot /a/b'),
      sh('for name in s1 s2; do hdfs dfs -createSnapshot /a/b $name; done'),
      sh('hdfs dfs -rm /a/b/c/old && hdfs dfs -touchz /a/b/c/fits'),
      sh('hdfs dfs -touchz /a/b/c/extra', failsWith('is exceeded')),
      sh(`hdfs dfs -count ${directory}`),
      sh('for name in s1 s2; do hdfs dfs -deleteSnapshot /a/b $name; done'),
      sh('hdfs dfs -touchz /a/b/c/extra'),
    ]);
    expect(notes).toEqual(['the size of snapshots']);
  },
);

test('the properties of absent features get notes', async () => {
  const keys = {
    'dfs.block.scanner.volume.bytes.per.second': 5,
    'dfs.datanode.max.locked.memory': 4_096,
    'dfs.http.policy': 'HTTP_AND_HTTPS',
    'dfs.namenode.decommission.max.concurrent.tracked.nodes': 1,
    'hadoop.security.authorization': true,
    'ipc.8020.backoff.enable': true,
  };
  expect((await notesOf([sh(`${PUT} /file`)], keys)).sort()).toEqual(Object.keys(keys));
});

test('a second JournalNode cannot use the directory of the first', async () => {
  const ports = {
    'dfs.journalnode.rpc-address': '0.0.0.0:8485',
    'dfs.journalnode.http-address': '0.0.0.0:8480',
  };
  const movePorts = 'sed -i s/:848/:948/ $HADOOP_HOME/etc/hadoop/hdfs-site.xml';
  const run = await play({
    cluster: {
      hosts: {
        m1: { roles: ['NameNode', 'JournalNode', 'DataNode'] },
        m2: { roles: ['NameNode'] },
      },
      conf: { 'hdfs-site.xml': ports },
    },
    timeline: [
      { host: 'm1', run: `${movePorts}; HADOOP_PID_DIR=/root hdfs --daemon start journalnode` },
      { host: 'm2', run: 'hdfs --daemon stop namenode' },
      { host: 'm2', run: movePorts },
      {
        host: 'm2',
        run: 'hdfs namenode -format -force',
        exit: 1,
        expect: { stderr: { contains: 'The directory is already locked' } },
      },
    ],
  });
  run.expectPassed();
});

test('a read beyond ten default blocks asks the NameNode again', async () => {
  const calls = `curl -s m1:9870/jmx | grep '"GetBlockLocations"' | tr -dc 0-9`;
  await notesOf(
    [
      sh('seq 1500 > a; hdfs dfs -Ddfs.blocksize=512 -put a /a'),
      sh(`hdfs dfs -cat /a | grep -qx 1500 && ${calls}`, { expect: '1' }),
      sh(`hdfs dfs -Ddfs.blocksize=512 -cat /a | grep -qx 1500 && ${calls}`, { expect: '3' }),
    ],
    { 'dfs.namenode.fs-limits.min-block-size': 512 },
  );
});

test.each([
  ['ls', []],
  ['rm', ['the scanning of replicas']],
])('ten minutes after `%s` of a replica, the notes are %j', async (command, expected) => {
  const notes = await notesOf([
    sh(`${PUT} /a; ${command} $(find /data -name 'blk_*.meta')`),
    { wait: '10m' },
  ]);
  expect(notes).toEqual(expected);
});

test('an outdated replica of an open block gets a note', async () => {
  const notes = await notesOf(
    [
      sh('(seq 30000; sleep 15; seq 30000; sleep 99) | hdfs dfs -put - /a & sleep 8'),
      { fault: 'kill', process: 'DataNode', host: 'm2' },
      sh('sleep 15; hdfs --daemon start datanode; sleep 8', { host: 'm2' }),
    ],
    { 'dfs.replication': 2 },
    { m2: { roles: ['DataNode'] } },
  );
  expect(notes).toEqual(['an outdated replica of an open block']);
});

test('a padded `fs.defaultFS` gets a note, and a deleted JDK is missed', async () => {
  const notes = await notesOf([
    sh("sed -i 's|>hdfs:|> hdfs:|' $HADOOP_HOME/etc/hadoop/core-site.xml; hdfs dfs -ls /"),
    sh('rm -r $JAVA_HOME; hdfs version', failsWith('does not exist')),
  ]);
  expect(notes).toEqual(['whitespace around fs.defaultFS']);
});

test('sizes that exclude snapshots get no note', async () => {
  const notes = await notesOf([
    sh('hdfs dfs -touchz /old && hdfs dfsadmin -allowSnapshot / && hdfs dfs -createSnapshot / s'),
    sh('hdfs dfs -rm /old && hdfs dfs -count -x / && hdfs dfs -du -s -x /'),
  ]);
  expect(notes).toEqual([]);
});
