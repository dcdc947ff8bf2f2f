/** Daemons refuse files and peers of another namespace or layout, and a wrong checkpoint does not pass. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const cluster = {
  plugins: ['hdfs-ha'],
  hosts: { m1: { roles: 'NameNode' }, m2: { roles: 'SecondaryNameNode' }, m3: {} },
  conf: {
    workers: 'm3\n',
    'core-site.xml': { 'fs.defaultFS': 'hdfs://m1:9000' },
    'hdfs-site.xml': {
      'dfs.replication': 1,
      'dfs.datanode.data.dir': '/data',
      'dfs.namenode.http-address': 'm1:9870',
      'dfs.namenode.name.dir': '/name,/copy',
      'dfs.namenode.checkpoint.dir': '/second',
      'dfs.namenode.checkpoint.period': 30,
      'dfs.namenode.checkpoint.check.period': 10,
      'dfs.namenode.secondary.http-address': 'm2:9868',
    },
  },
};

const played = (timeline: readonly object[]) => play({ cluster, timeline }, { executor: 'inline' });

const logs = (log: string, host: string, contains: string) => ({
  expect: { log, host, contains },
  within: '3m',
});

const FORMAT_AGAIN = [
  { host: 'm3', run: 'hdfs dfs -mkdir /before' },
  logs('SecondaryNameNode', 'm2', 'Image has changed'),
  { wait: '5s' },
  { host: 'm1', run: 'stop-dfs.sh; ssh m3 rm -r /data; hdfs namenode -format -force' },
];
const START_AGAIN = [
  { host: 'm1', run: 'start-dfs.sh' },
  { host: 'm3', run: 'hdfs dfs -mkdir /after', within: '1m' },
];

test('a SecondaryNameNode of an earlier format makes no checkpoint', async () => {
  const run = await played([
    ...FORMAT_AGAIN,
    ...START_AGAIN,
    logs('SecondaryNameNode', 'm2', 'Inconsistent checkpoint fields.'),
    { wait: '2m' },
    { host: 'm1', run: 'hdfs --daemon stop namenode; hdfs --daemon start namenode' },
    { host: 'm3', run: 'hdfs dfs -ls -C /', expect: '/after', within: '1m' },
  ]);
  run.expectPassed();
});

test('with a copied VERSION file it merges the old edits, which an invariant notices', async () => {
  const copy = { host: 'm1', run: 'scp /name/current/VERSION m2:/second/current/' };
  const { result } = await played([...FORMAT_AGAIN, copy, ...START_AGAIN, { wait: '2m' }]);
  expect(result.failure?.by).toBe('hdfs-ha/checkpoints-match');
});

test('a SecondaryNameNode ends after four merges that fail', async () => {
  const run = await played([
    { host: 'm2', run: 'hdfs --daemon stop secondarynamenode' },
    { host: 'm1', run: 'hdfs dfsadmin -rollEdits; hdfs dfsadmin -rollEdits' },
    { host: 'm1', run: 'rm /name/current/edits_0*1-* /copy/current/edits_0*1-*' },
    { host: 'm2', run: 'hdfs --daemon start secondarynamenode' },
    logs('SecondaryNameNode', 'm2', 'Merging failed 4 times.'),
    { expect: { process: 'SecondaryNameNode', host: 'm2', is: 'gone' }, within: '1s' },
  ]);
  run.expectPassed();
});

const POOL = '/data/current/BP-*/current/VERSION';

test.each([
  ['NameNode', 'layoutVersion=-99', '/name/current/VERSION', 'Reported: -99. Expecting = -66.'],
  ['NameNode', 'layoutVersion=-63', '/{name,copy}/current/VERSION', 'old layout version -63.'],
  ['NameNode', 'clusterID=other', '/copy/current/VERSION', 'cluster Id is incompatible'],
  ['NameNode', 'blockpoolID=BP-1', '/copy/current/VERSION', 'blockpoolID BP-1 . Expected'],
  ['DataNode', 'layoutVersion=-99', '/data/current/VERSION', 'Reported: -99. Expecting = -57.'],
  ['DataNode', 'blockpoolID=BP-1', POOL, 'Incompatible blockpoolIDs in /data'],
  ['DataNode', 'cTime=9999999999999', POOL, 'is newer than the namespace state'],
])('a %s does not start with %s in %s', async (role, line, files, message) => {
  const host = role === 'NameNode' ? 'm1' : 'm3';
  const daemon = role.toLowerCase();
  const edit = `sed -i 's/^${line.split('=')[0]}=.*/${line}/' ${files}`;
  const run = await played([
    { host, run: `hdfs --daemon stop ${daemon}; ${edit}` },
    { host, run: `hdfs --daemon start ${daemon}`, exit: 'any' },
    logs(role, host, message),
    { expect: { process: role, host, is: 'gone' }, within: '10s' },
  ]);
  run.expectPassed();
});

test('a running DataNode ends when its NameNode comes back with another format', async () => {
  const format = 'hdfs namenode -format -force; hdfs --daemon start namenode';
  const run = await played([
    { host: 'm1', run: `hdfs --daemon stop namenode; ${format}` },
    logs('NameNode', 'm1', 'Registration IDs mismatched'),
    { expect: { process: 'DataNode', host: 'm3', is: 'gone' }, within: '10s' },
  ]);
  run.expectPassed();
});
