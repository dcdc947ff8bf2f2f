/** The log aggregation status that the command line and the REST API give for an application. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

const JAR = '$HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-*-tests.jar';
const CLUSTER = {
  hosts: {
    m1: { roles: ['NameNode', 'DataNode', 'ResourceManager'] },
    w1: { roles: ['NodeManager'] },
  },
  conf: {
    'hdfs-site.xml': { 'dfs.replication': 1 },
    'yarn-site.xml': {
      'yarn.log-aggregation-enable': true,
      'yarn.log-aggregation-status.time-out.ms': 60_000,
      'yarn.resourcemanager.recovery.enabled': true,
    },
  },
};

const onMaster = (run: string) => ({ host: 'm1', run });
const START_JOB = onMaster(`yarn jar ${JAR} sleep -m 1 -r 0 -mt 600000 >/dev/null 2>&1 &
  sleep 20; APP=$(yarn application -list | grep -o '^application_[0-9_]*')`);
const KILL_JOB = onMaster('yarn application -kill $APP; sleep 5');
const RESTART = onMaster(
  'yarn --daemon stop resourcemanager; yarn --daemon start resourcemanager; sleep 40',
);

function statusIs(status: string) {
  return {
    ...onMaster(`yarn application -status $APP 2>&1 | awk '/Log Aggregation/ { print $NF }'; \
      curl -s m1:8088/ws/v1/cluster/apps/$APP | jq -r .app.logAggregationStatus`),
    expect: `${status}\n${status}`,
  };
}

test('the status follows the uploads that the nodes report', async () => {
  const timeline = [
    START_JOB,
    statusIs('NOT_START'),
    KILL_JOB,
    statusIs('SUCCEEDED'),

    // The status is not in the state store, and a node remembers it only for a while.
    RESTART,
    statusIs('SUCCEEDED'),
    { wait: '1m' },
    RESTART,
    statusIs('NOT_START'),

    START_JOB,
    onMaster('hdfs dfsadmin -setQuota 1 /tmp/logs'),
    KILL_JOB,
    statusIs('FAILED'),

    // A directory that was refused at the start is not tried again, and the logs are lost.
    START_JOB,
    onMaster('hdfs dfsadmin -clrQuota /tmp/logs'),
    KILL_JOB,
    statusIs('NOT_START'),
    onMaster('! yarn logs -applicationId $APP'),
    onMaster('ssh w1 test ! -e $HADOOP_HOME/logs/userlogs/$APP'),

    START_JOB,
    { fault: 'kill', process: 'NodeManager' },
    KILL_JOB,
    statusIs('NOT_START'),
    { wait: '1m' },
    statusIs('TIME_OUT'),
  ];

  (await play({ cluster: CLUSTER, timeline }, { executor: 'inline' })).expectPassed();
});

async function expectUpload(
  yarnSite: object,
  whileRunning: readonly { host: string; run: string }[] = [],
) {
  const conf = {
    ...CLUSTER.conf,
    'yarn-site.xml': { ...CLUSTER.conf['yarn-site.xml'], ...yarnSite },
  };
  const timeline = [
    START_JOB,
    ...whileRunning,
    KILL_JOB,
    statusIs('SUCCEEDED'),
    onMaster('yarn logs -applicationId $APP | grep LogType'),
  ];

  (await play({ cluster: { ...CLUSTER, conf }, timeline }, { executor: 'inline' })).expectPassed();
}

test('a node that recovers an application during safe mode still uploads its logs', async () => {
  const recovery = {
    'yarn.nodemanager.recovery.enabled': true,
    'yarn.nodemanager.recovery.supervised': true,
    'yarn.nodemanager.address': '0.0.0.0:45454',
  };

  await expectUpload(recovery, [
    onMaster('hdfs dfsadmin -safemode enter'),
    { host: 'w1', run: 'yarn --daemon stop nodemanager; yarn --daemon start nodemanager' },
    onMaster('sleep 10; hdfs dfsadmin -safemode leave'),
  ]);
});

test.each(['hdfs:///logs', 'hdfs://m1:8020/logs/'])('the logs can go to %s', async (uri) => {
  await expectUpload({ 'yarn.nodemanager.remote-app-log-dir': uri });
});

test("the logs are written with the permissions of the application's user", async () => {
  const timeline = [
    onMaster('hdfs dfs -chmod 1777 /tmp; export HADOOP_USER_NAME=alice'),
    START_JOB,
    KILL_JOB,
    statusIs('SUCCEEDED'),
    { ...onMaster('hdfs dfs -stat %u /tmp/logs /tmp/logs/alice'), expect: 'root\nalice' },

    onMaster('HADOOP_USER_NAME=root hdfs dfs -chmod 700 /tmp/logs'),
    START_JOB,
    KILL_JOB,
    statusIs('NOT_START'),
  ];

  (await play({ cluster: CLUSTER, timeline }, { executor: 'inline' })).expectPassed();
});
