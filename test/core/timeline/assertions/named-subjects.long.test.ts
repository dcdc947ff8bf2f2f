/** A check whose table or application never existed in the run is in doubt. */

import { expect, test } from 'vitest';
import { play, playAll } from '../../../support/play.ts';

const NOTE = 'check/unknown-subject';
const onOneHost = (...roles: string[]) => ({
  hosts: { m1: { roles: ['NameNode', 'DataNode', ...roles] }, c1: {} },
  conf: { 'hdfs-site.xml': { 'dfs.replication': 1 } },
});
const HBASE = onOneHost('QuorumPeerMain', 'HMaster', 'HRegionServer');
const YARN = onOneHost('ResourceManager', 'NodeManager');

const shell = (line: string) => ({ host: 'c1', run: 'hbase shell -n', stdin: `${line}\n` });
const CREATE = shell("create 'orders', 'f'");
const isClosed = (regions: string) => ({ regions, open: 0 });

async function notesOf(scenario: Record<string, unknown>) {
  const { result } = (await play(scenario)).expectPassed();
  return result.vacuous.filter(({ code }) => code === NOTE).map(({ why, hint }) => [why, hint]);
}

test.each([
  ['`expect`', { timeline: [CREATE, { expect: isClosed('ordres') }] }],
  ['`never`', { timeline: [CREATE], never: { regions: 'ordres', open: 'at least 1' } }],
  ['`eventually`', { timeline: [CREATE], eventually: isClosed('ordres') }],
])('a misspelt table in %s gets a note with the nearest name', async (_, scenario) => {
  expect(await notesOf({ cluster: HBASE, ...scenario })).toEqual([
    ['no table `ordres` existed at any time in this run', 'did you mean `orders`?'],
  ]);
});

test('the note is a doubt', async () => {
  const scenario = { cluster: HBASE, timeline: [{ expect: isClosed('orders') }] };
  (await play(scenario, { strict: true })).expectFailed(NOTE);
});

test('a table that is created later, was dropped, or is excused gets no note', async () => {
  const without = { warning: NOTE, because: 'nobody may create it' };
  const timeline = [
    { expect: isClosed('orders') },
    CREATE,
    shell("disable 'orders'\ndrop 'orders'"),
    { expect: [isClosed('orders'), { ...isClosed('secrets'), without }] },
    { expect: { regions: 'all', open: 2 } },
  ];
  expect(await notesOf({ cluster: HBASE, timeline })).toEqual([]);
});

test('a table that exists in another cell of a matrix gets no note', async () => {
  const matrix = { table: ['orders', 'items'] };
  const timeline = [{ expect: isClosed('orders') }, shell("create '${{ matrix.table }}', 'f'")];
  const runs = await playAll({ cluster: HBASE, matrix, timeline });
  const notes = runs.flatMap((run) => run.expectPassed().result.vacuous);
  expect(notes.map(({ code }) => code)).not.toContain(NOTE);
});

test('`regions` accepts the name of the default namespace', async () => {
  const timeline = [CREATE, { expect: { regions: 'default:orders', open: 1 } }];
  expect(await notesOf({ cluster: HBASE, timeline })).toEqual([]);
});

test('a misspelt application gets the note, and the right name does not', async () => {
  const examples = '$HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-examples-*.jar';
  const hasNotFailed = (application: string) => ({ not: { application, status: 'FAILED' } });
  const timeline = [
    { host: 'c1', run: `hdfs dfs -put /etc/hosts /in && yarn jar ${examples} wordcount /in /out` },
    { expect: [hasNotFailed('word count'), hasNotFailed('wordcount')] },
  ];
  expect(await notesOf({ cluster: YARN, timeline })).toEqual([
    ['no application `wordcount` existed at any time in this run', 'did you mean `word count`?'],
  ]);
});
