/** Requests that change something: a kill works, and no other one is answered like a read. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const cluster = './clusters/yarn-ha/cluster.yaml';
const JAR = '$HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-3.3.6-tests.jar';
const APPS = 'http://${{ rm.host }}:8088/ws/v1/cluster/apps';
const APP = `${APPS}/$(grep -o 'application_[0-9_]*' job.txt | head -1)`;

const answers = (status: string, args: string) => ({
  host: 'm3',
  run: `curl -s -o /dev/null -w '%{http_code}' ${args}`,
  expect: status,
});
const put = (body: string, type = 'json') =>
  `-X PUT -H 'content-type: application/${type}' -d '${body}' ${APP}/state`;

test('PUT of the state KILLED kills an application, and other changes are refused', async () => {
  const timeline = [
    { host: 'm3', run: `yarn jar ${JAR} sleep -m 1 -r 0 -mt 600000 > job.txt 2>&1 &` },
    { expect: { application: 'Sleep job', is: 'RUNNING' }, within: '1m' },
    answers('200', put('{"state":"RUNNING"}')),
    answers('400', put('{"state":"FINISHED"}')),
    answers('400', put('KILLED')),
    answers('500', `-X PUT -d '{"state":"KILLED"}' ${APP}/state`),
    answers('500', `-X DELETE ${APP}`),
    answers('501', `-X PUT ${APP}/queue`),
    answers('200', `'${APPS}?name=other'`),
    { expect: { application: 'Sleep job', is: 'RUNNING' } },
    answers(
      '202',
      put('<appstate><state>KILLED</state><diagnostics>late</diagnostics></appstate>', 'xml'),
    ),
    { expect: { application: 'Sleep job', is: 'KILLED' }, within: '30s' },
    answers('200', put('{"state":"KILLED"}')),
    {
      host: 'm3',
      run: `curl -s ${APP}`,
      expect: { contains: 'killed by user dr.who with diagnostic message: late' },
    },
    { host: 'm3', run: `curl -sf -X POST ${APPS}/new-application`, exit: 'nonzero' },
  ];
  const scenario = { cluster, let: { rm: 'active ResourceManager' }, timeline };
  const { failure, caveats } = (await play(scenario, { executor: 'inline' })).result;
  expect(failure?.message).toMatch(/new-application\) is not modelled, so the exit status/);
  expect(caveats?.map(({ name }) => name)).toEqual([
    'ResourceManager (PUT /ws/v1/cluster/apps/*/queue)',
    'ResourceManager ?name',
    'ResourceManager (POST /ws/v1/cluster/apps/new-application)',
  ]);
});

test.each([
  [true, 'gone'],
  [false, 'running'],
])('with yarn.fail-fast=%s, a single ResourceManager whose store fails is %s', async (ends, is) => {
  const single = {
    plugins: ['hdfs-ha', 'yarn-ha'],
    hosts: ['m1'],
    conf: {
      'core-site.xml': { 'fs.defaultFS': 'hdfs://m1:9000' },
      'hdfs-site.xml': { 'dfs.replication': 1 },
      'mapred-site.xml': { 'mapreduce.framework.name': 'yarn' },
      'yarn-site.xml': {
        'yarn.resourcemanager.hostname': 'm1',
        'yarn.resourcemanager.recovery.enabled': true,
        'yarn.resourcemanager.fs.state-store.uri': 'hdfs://m1:9000/store',
        'yarn.fail-fast': ends,
      },
    },
  };
  const timeline = [
    { host: 'm1', run: 'hdfs dfsadmin -setQuota 1 /store' },
    { host: 'm1', run: `yarn jar ${JAR} sleep -m 1 -r 0 > job.txt 2>&1 &` },
    { expect: { log: 'ResourceManager', host: 'm1', contains: 'STORE_OP_FAILED' }, within: '5m' },
    { expect: { process: 'ResourceManager', host: 'm1', is } },
  ];
  (await play({ cluster: single, timeline }, { executor: 'inline' })).expectPassed();
});
