/** How long a NodeManager's logs delay its stop, and what the cluster sees meanwhile. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

const cluster = (keys: object) => ({
  hosts: {
    m1: { roles: ['NameNode', 'DataNode', 'ResourceManager'] },
    w1: { roles: ['NodeManager'] },
  },
  conf: { 'hdfs-site.xml': { 'dfs.replication': 1 }, 'yarn-site.xml': keys },
});
const JAR = '$HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-*-tests.jar';
const JOB = [
  { host: 'm1', run: `yarn jar ${JAR} sleep -m 1 -r 0 -mt 60000 >/dev/null 2>&1 &` },
  { expect: { application: 'Sleep job', is: 'RUNNING' }, within: '1m' },
];
const STOP = { fault: 'stop', process: 'NodeManager', as: 'stop' };
const SIGTERM = { host: 'w1', run: 'kill $(cat /tmp/*-nodemanager.pid)' };
const isGone = (within: string) => ({
  expect: { role: 'NodeManager', host: 'w1', is: 'gone' },
  within,
  since: 'stop',
});

async function passes(keys: object, timeline: readonly object[]): Promise<void> {
  (await play({ cluster: cluster(keys), timeline }, { executor: 'inline' })).expectPassed();
}

test('without log aggregation a stop takes 17 s, also after a second signal', () =>
  passes({}, [
    ...JOB,
    { ...SIGTERM, as: 'stop' },
    { wait: '2s' },
    {
      expect: [{ role: 'NodeManager', host: 'w1', is: 'stopping' }, { not: { cluster: 'whole' } }],
    },
    SIGTERM,
    isGone('17s..18s'),
  ]));

test('with log aggregation a stop lasts until the logs are uploaded', () =>
  passes({ 'yarn.log-aggregation-enable': true }, [
    ...JOB,
    STOP,
    isGone('1s..3s'),
    { host: 'm1', run: 'hdfs dfs -ls -R /tmp/logs', expect: { contains: '/w1_' } },
  ]));
