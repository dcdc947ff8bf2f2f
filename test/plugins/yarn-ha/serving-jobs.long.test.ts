/** For YARN, `cluster: serving` means that a job would finish. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const HOSTS = {
  m1: { roles: ['NameNode', 'ResourceManager'] },
  'w[1:2]': { roles: ['DataNode', 'NodeManager'] },
  c1: {},
};
const FRAMEWORK = 'mapreduce.framework.name';

const withoutShuffle = (host: string[]) => [
  { configure: 'yarn-site.xml', host, unset: ['yarn.nodemanager.aux-services'] },
  { fault: 'restart', process: 'NodeManager', host },
  { expect: { cluster: 'whole' }, within: '1m' },
];
const onClient = (edit: object) => ({ configure: 'mapred-site.xml', host: 'c1', ...edit });

async function check(cluster: string, steps: object[], changes = {}) {
  const timeline = [...steps, { expect: { cluster } }];
  const { failure, result } = await play(
    { cluster: { hosts: HOSTS, ...changes }, timeline },
    { executor: 'inline' },
  );
  const notes = result.vacuous.filter(({ code }) => code?.match(/serving|spare/));
  return { saw: failure?.actual, notes: notes.map(({ why }) => why) };
}

test('a cluster whose jobs work is serving, without a note', async () => {
  expect(await check('serving', [])).toEqual({ notes: [] });
});

test('the shuffle service is needed only if the files say that MapReduce runs on YARN', async () => {
  const removed = withoutShuffle(['w1', 'w2']);
  expect((await check('serving', removed)).saw).toContain('0 of 2 NodeManagers run');
  expect(await check('serving', [...removed, onClient({ set: { [FRAMEWORK]: 'local' } })])).toEqual(
    { notes: [] },
  );
  expect(await check('serving', [...removed, onClient({ unset: [FRAMEWORK] })])).toEqual({
    notes: [expect.stringContaining('unknown whether MapReduce jobs must work')],
  });
});

test('a cluster of roles whose user has turned the services off gets a note, unless it names the framework', async () => {
  const conf = { 'yarn-site.xml': { 'yarn.nodemanager.aux-services': '' } };
  expect(await check('serving', [], { conf })).toEqual({
    notes: [expect.stringContaining('you have not set')],
  });
  expect(await check('redundant', [], { conf })).toEqual({ notes: [] });

  const named = { ...conf, 'mapred-site.xml': { [FRAMEWORK]: 'yarn' } };
  expect((await check('serving', [], { conf: named })).saw).toContain('0 of 2 NodeManagers run');
});

test('jobs that fail for another reason make the check false', async () => {
  const removeJar = {
    host: ['w1', 'w2'],
    run: 'rm $HADOOP_HOME/share/hadoop/mapreduce/*-client-app-*.jar',
  };
  expect((await check('serving', [removeJar])).saw).toMatch(/MapReduce jobs fail: .* AM Container/);
});

test.each([
  [
    { 'mapreduce.map.memory.mb': 65_536 },
    'one of two MapReduce jobs failed: The required MAP capability',
  ],
  [{ 'mapreduce.job.queuename': 'nosuch' }, 'nosuch'],
])('a default that a command line can override gives a note: %o', async (set, text) => {
  expect(await check('serving', [onClient({ set })])).toEqual({
    notes: [expect.stringContaining(text)],
  });
});

test('a job that this user may not submit is left to the superuser', async () => {
  const close = { host: 'c1', run: 'HADOOP_USER_NAME=hdfs hdfs dfs -chmod 700 /tmp' };
  expect(await check('serving', [close], { 'service-accounts': true })).toEqual({ notes: [] });
});

test('a client that has confirmed only a part leaves the run unknown', async () => {
  const conf = { 'mapred-site.xml': { 'mapreduce.map.memory.mb': 20_000 } };
  const timeline = [{ expect: { cluster: 'serving' } }];
  const { failure } = await play({ cluster: { hosts: HOSTS, conf }, timeline }, { strict: true });
  expect(failure).toMatchObject({ by: 'check/serving-incomplete', isUnknown: true });
});

test('a job that gets no container for its task gives a note', async () => {
  const hosts = { m1: { roles: ['NameNode', 'DataNode', 'ResourceManager', 'NodeManager'] } };
  const conf = { 'yarn-site.xml': { 'yarn.nodemanager.resource.memory-mb': 2_048 } };
  expect(await check('serving', [], { hosts, conf })).toEqual({
    notes: [expect.stringContaining('had not finished')],
  });
});

test('`redundant` gets a note if only one node could run a job', async () => {
  expect(await check('redundant', withoutShuffle(['w1']))).toEqual({
    notes: [expect.stringContaining('only 1 of 2 NodeManagers')],
  });
});
