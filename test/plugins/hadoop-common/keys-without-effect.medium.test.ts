/** Every key of Apache's releases is modelled, declared harmless, or noted in the result. */

import { expect, test } from 'vitest';
import { CORE_SITE } from '../../../plugins/hadoop-common/conf/hadoop-site.ts';
import {
  affectsRecovery,
  UNDECLARED,
} from '../../../plugins/hadoop-common/conf/undeclared-keys.ts';
import { HBASE_SITE } from '../../../plugins/hbase/conf/places.ts';
import { HDFS_SITE } from '../../../plugins/hdfs-ha/keys/index.ts';
import { MAPRED_SITE } from '../../../plugins/mapreduce/keys.ts';
import { CAPACITY_SCHEDULER, YARN_SITE } from '../../../plugins/yarn-ha/keys/index.ts';
import { play } from '../../support/play.ts';

const SITES = [CORE_SITE, HDFS_SITE, YARN_SITE, CAPACITY_SCHEDULER, MAPRED_SITE, HBASE_SITE];

const keysOfOtherReleases = ({ releaseKeys }) => JSON.stringify(releaseKeys).split('"');

/** The notes of a DataNode that starts with these keys. */
async function notesFor(keys: Readonly<Record<string, unknown>>, run = 'true') {
  const conf = { 'core-site.xml': { 'fs.defaultFS': 'hdfs://m1:9000' }, 'hdfs-site.xml': keys };
  const timeline = [
    { host: 'm1', run: `hdfs --daemon start datanode; ${run}`, exit: 'any' },
    { wait: '2s' },
  ];
  const cluster = { plugins: ['hdfs-ha'], hosts: ['m1'], conf };
  const { result } = await play({ cluster, start: 'configured', timeline }, { executor: 'inline' });
  return Object.fromEntries((result.caveats ?? []).map(({ name, text }) => [name, text]));
}

test('each pattern of harmless keys matches a key of a release', () => {
  const names = SITES.flatMap((site) => [...site.names, ...keysOfOtherReleases(site)]);
  const isUnused = (pattern: string) => {
    const matcher = new RegExp(`^${pattern.replaceAll('*', '.*')}$`);
    return !names.some((name) => matcher.test(name));
  };
  const harmless = UNDECLARED.filter(({ bearsOn = 'more' }) => bearsOn !== 'more');
  expect(harmless.flatMap(({ keys }) => keys as string[]).filter(isUnused)).toEqual([]);
});

test('a key without effect gets a note whatever its name, unless it is harmless or has its default', async () => {
  const notes = await notesFor(
    {
      'dfs.namenode.max.objects': 10,
      'dfs.namenode.support.allow.format': true,
      'dfs.datanode.readahead.bytes': 7,
      'dfs.namenode.http-address.lab.a': 'm1:9870',
      'hadoop.zk.timeout-ms': 5_000,
      'our.own.key': 1,
    },
    'hdfs dfs -D ipc.maximum.response.length=9 -help',
  );
  expect(Object.keys(notes).sort()).toEqual([
    'dfs.namenode.max.objects',
    'ipc.maximum.response.length',
  ]);
});

test('a class that we do not know gets a note that the real daemon needs it', async () => {
  const notes = await notesFor({
    'dfs.datanode.plugins': 'com.example.Plugin',
    'hadoop.http.filter.initializers':
      'org.apache.hadoop.security.AuthenticationFilterInitializer, com.example.Filter',
    'fs.gs.impl': 'com.google.cloud.hadoop.fs.gcs.GoogleHadoopFileSystem',
  });
  expect(notes).toEqual({
    'dfs.datanode.plugins': expect.stringContaining(
      'com.example.Plugin, but the real daemon does, and exits',
    ),
    'hadoop.http.filter.initializers': expect.stringContaining(
      'com.example.Filter, but the real daemon does, and exits',
    ),
  });
});

test.each([
  ['dfs.namenode.heartbeat.recheck-interval', 2 ** 30],
  ['dfs.qjournal.queued-edits.limit.mb', 2_048],
  ['dfs.client.failover.max.attempts', 2 ** 30],
  ['dfs.qjm.operations.timeout', 2 ** 30],
  ['mapreduce.task.io.sort.mb', 2_048],
  ['hbase.client.retries.number', 715_827_883],
])('%s gets a note from %i on, where it overflows in Java', async (key, value) => {
  expect(await notesFor({ [key]: value })).toEqual({ [key]: expect.stringContaining('32-bit') });
  expect(await notesFor({ [key]: value - 1 })).toEqual({});
});

test("no key of Apache's capacity-scheduler.xml is said to affect recovery", () => {
  const names = CAPACITY_SCHEDULER.names.map((name) => name.replace('*', 'default'));
  const shipped = names.filter((name) => /mappings|offswitch|acl_|lifetime|additional/.test(name));
  expect(shipped.length).toBeGreaterThan(10);
  expect(shipped.filter((name) => affectsRecovery(name, false))).toEqual([]);
});

test('a limit that overflows gets a note also with a unit, and if only a client reads it', async () => {
  const keys = { 'dfs.qjm.operations.timeout': '30d', 'dfs.client.socket-timeout': 2 ** 31 - 1 };
  const cluster = { plugins: ['hdfs-ha'], hosts: ['m1'], conf: { 'hdfs-site.xml': keys } };
  const timeline = [{ host: 'm1', run: 'hdfs dfs -help ls' }];
  const { result } = await play({ cluster, start: 'configured', timeline }, { executor: 'inline' });
  expect(result.caveats?.map(({ name }) => name).sort()).toEqual(Object.keys(keys).sort());
});
