/** Forms of the cluster's tools that runbooks use, on one host in one run. */

import { beforeAll, expect, test } from 'vitest';
import { play } from '../support/play.ts';

const EXAMPLES = '$HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-examples-*.jar';
const FINISH_A_JOB = `app=$(yarn jar ${EXAMPLES} pi 1 1 2>&1 | grep -o 'application_[0-9_]*' | tail -1); sleep 30`;
const LOGS = 'yarn logs -applicationId $app';
const CONTAINERS = `grep -oP '^Container: \\S+_\\K\\d+' | sort -u | xargs`;

const COMMANDS = [
  [`${LOGS} | ${CONTAINERS}`, /^000001 000002/m],
  [`${LOGS} -am -1 | ${CONTAINERS}`, /^000001$/m],
  [`${LOGS} -am all`, /Specified ALL for -am option.*LogType/s],
  [`${LOGS} -am 1,2; echo $?`, /\(2\) exceeds the number of AM containers \(1\)\.\n255/],
  [`${LOGS} -am 0`, /Invalid input for option -am/],
  ['java -cp "$ZK_HOME/lib/*" org.apache.zookeeper.ZooKeeperMain -server h ls /', /zookeeper\]/],
] as const;

const outputs = new Map<string, string>();

beforeAll(async () => {
  const roles = ['QuorumPeerMain', 'NameNode', 'DataNode', 'ResourceManager', 'NodeManager'];
  const cluster = {
    plugins: ['zookeeper', 'hdfs-ha', 'yarn-ha', 'mapreduce'],
    hosts: { h: { roles } },
    conf: { 'yarn-site.xml': { 'yarn.log-aggregation-enable': true } },
  };
  const timeline = [
    { host: 'h', run: FINISH_A_JOB },
    ...COMMANDS.map(([run]) => ({ name: run, host: 'h', run, exit: 'any' })),
  ];
  const { steps } = await play({ cluster, timeline }, { executor: 'inline', strict: false });

  for (const { name = '', commands } of steps) {
    const printed = commands[0]?.output.filter(({ stream }) => stream !== 'typed') ?? [];
    outputs.set(name, printed.map(({ text }) => text).join(''));
  }
});

test.each(COMMANDS)('%s', (command, expected) => {
  expect(outputs.get(command)).toMatch(expected);
});
