/** A run on Hadoop 2 notes the scenario's own use of scripts that differ there. */

import { expect, test } from 'vitest';
import { playSteps } from '../../../support/play-text.ts';

const HOSTS =
  '{ m1: { roles: [NameNode, ResourceManager] }, m2: { roles: [DataNode, NodeManager] } }';

async function noted(version: string, ...steps: string[]): Promise<string[]> {
  const cluster = `{ hosts: ${HOSTS}, software: { hadoop: ${version} }, systemd: { enabled: true } }`;
  const { failure, caveats = [] } = await playSteps(cluster, ...steps);
  expect(failure).toBeUndefined();
  return caveats.flatMap(({ name }) => /(.*) on Hadoop 2$/.exec(name)?.[1] ?? []);
}

test.each([
  ['stop-all.sh', ['stop-dfs.sh', 'stop-yarn.sh']],
  ['yarn-daemon.sh stop resourcemanager; stop-balancer.sh', ['yarn-daemon.sh', 'stop-balancer.sh']],
  ['hadoop-daemon.sh status namenode; workers.sh true', ['hadoop-daemon.sh status', 'workers.sh']],
  ['ssh m2 $HADOOP_HOME/bin/hdfs --daemon stop datanode', ['hdfs --daemon']],
])('`%s` gets a note', async (run, names) => {
  expect(await noted('2.7.7', `{ host: m1, run: "${run}" }`)).toEqual(names);
});

test('stages, systemd and clients get no note', async () => {
  const steps = [
    '{ host: m2, run: "hdfs dfs -ls / && systemctl restart datanode" }',
    '{ host: m2, run: reboot, exit: any }',
    '{ wait: 2m }',
    '{ host: m2, run: "jps | grep DataNode" }',
  ];
  expect(await noted('2.10.2', ...steps)).toEqual([]);
});

test('Hadoop 3 gets no note', async () => {
  expect(await noted('3.1.4', '{ host: m1, run: stop-yarn.sh }')).toEqual([]);
});

test('Hadoop 2 does not warn about its own variables', async () => {
  const run =
    'export HADOOP_PREFIX=$HADOOP_HOME YARN_CONF_DIR=$HADOOP_HOME/etc/hadoop HADOOP_HDFS_LOG_DIR=/tmp; (hdfs version; yarn version) 2>&1 | grep WARNING';
  expect(await noted('2.10.2', `{ host: m1, run: "${run}", exit: 1 }`)).toEqual([]);
});
