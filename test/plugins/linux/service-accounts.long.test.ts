/** `service-accounts: true` on the built-in clusters. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { tunedName } from '../../../core/scenario/named-clusters.ts';
import { quorate } from '../../support/cli.ts';
import { play } from '../../support/play.ts';
import { tempProject } from '../../support/temp-project.ts';

async function expectPass(
  name: string,
  changes: object,
  timeline: object[],
  more = {},
): Promise<void> {
  const cluster = { extends: tunedName(`quorate/${name}`), 'service-accounts': true, ...changes };
  (await play({ cluster, timeline, ...more }, { executor: 'inline' })).expectPassed();
}

const OWNERS = {
  QuorumPeerMain: 'zookeeper',
  NameNode: 'hdfs',
  DataNode: 'hdfs',
  JournalNode: 'hdfs',
  DFSZKFailoverController: 'hdfs',
  ResourceManager: 'yarn',
  NodeManager: 'yarn',
  JobHistoryServer: 'mapred',
  HMaster: 'hbase',
  HRegionServer: 'hbase',
};
const onM1 = (run: string) => ({ host: 'm1', run });
const runsAs = ([role, user]: string[]) => onM1(`pgrep -u ${user} -f ${role}`);
const WHOLE = { expect: { cluster: 'whole' }, within: '5m' };
const PI =
  'yarn jar $HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar pi 1 1';

test('commands work as typed, and daemons keep their accounts after restarts', async () => {
  const owners = Object.entries(OWNERS).map(runsAs);
  const hosts = { m1: { 'add-roles': ['JobHistoryServer'] } };
  await expectPass('full-stack', { hosts, systemd: {} }, [
    ...owners,
    { ...onM1('hdfs dfs -mkdir /a'), exit: 1 },
    onM1('sudo -u hdfs hdfs dfs -mkdir /a'),
    onM1(`sudo -u hdfs ${PI}`),
    onM1(PI),
    onM1(`echo "create 't', 'f'" | sudo -u hbase hbase shell -n`),
    onM1('su - hbase\nhbase-daemon.sh stop master\nexit'),
    onM1('su -l hdfs -c "hdfs --daemon stop namenode"'),
    onM1('sudo -u hbase hbase-daemon.sh start master'),
    onM1('systemctl restart zookeeper'),
    { heal: 'daemons' },
    WHOLE,
    ...owners,
    { fault: 'reboot', host: 'm1' },
    { wait: '1m' },
    WHOLE,
    ...owners,
  ]);
});

test('workloads go on through a failover by sshfence, with a custom hadoop-env.sh', async () => {
  const conf = {
    'hadoop-env.sh': 'export JAVA_HOME=/usr/lib/jvm/java-11\n',
    'hdfs-site.xml': {
      'dfs.ha.fencing.methods': 'sshfence',
      'dfs.ha.fencing.ssh.private-key-files': '/home/hdfs/.ssh/id_rsa',
    },
  };
  const all = [
    'hdfs-ha/append',
    'hdfs-ha/names',
    'hdfs-ha/reads',
    'yarn-ha/jobs',
    'hbase/rows',
    'zookeeper/counters',
  ];
  const workloads = Object.fromEntries(
    all.map((workload) => [workload.split('/')[1], { workload, host: 'c1', every: '5s' }]),
  );
  const progress = Object.keys(workloads).map((name) => ({
    measure: `${name}.acknowledged`,
    since: 'healed',
    is: 'at least 1',
  }));
  await expectPass(
    'full-stack-defaults',
    { conf },
    [
      runsAs(['NameNode', 'hdfs']),
      { let: { old: 'active NameNode' } },
      { fault: 'pause', process: 'NameNode', host: 'old' },
      { expect: { process: 'NameNode', host: 'old', is: 'gone' }, within: '3m' },
      { heal: 'daemons', as: 'healed' },
      { expect: progress, within: '5m' },
    ],
    { workloads },
  );
});

test('the lines after su run as that user until exit, and stop at a failure', async () => {
  await expectPass('zookeeper', {}, [
    {
      ...onM1("# first\nsu - hbase # why\n# note\nwhoami\ncat <<E\nit's\nE\nexit\nwhoami"),
      expect: "hbase\nit's\nroot",
    },
    { ...onM1('sudo -iu hdfs\nwhoami'), expect: 'hdfs' },
    { ...onM1('sudo su - hdfs\nfalse\ntrue\nexit\ntrue'), exit: 1 },
  ]);
});

test('a step can start a JobHistoryServer that no host has as a role', async () => {
  await expectPass('yarn-ha', {}, [
    onM1('mapred --daemon start historyserver'),
    onM1(PI),
    runsAs(['JobHistoryServer', 'mapred']),
    {
      ...onM1('sudo -u hdfs hdfs dfs -ls -R /tmp/hadoop-yarn/staging/history/done | grep jhist'),
      within: '5m',
    },
  ]);
});

test('`assess` keeps the accounts', async () => {
  const { root } = tempProject({ 'a.yaml': 'extends: quorate/zookeeper\nservice-accounts: true' });
  const { code } = await quorate(
    ['assess', 'a.yaml', '--only', 'killed', '--out', 'rows'],
    {},
    root,
  );
  expect(code).toBe(0);
  expect(readFileSync(`${root}/rows/cluster.yaml`, 'utf8')).toContain('service-accounts: true');
});
