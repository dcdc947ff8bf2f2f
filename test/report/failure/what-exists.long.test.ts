/** A failure names what exists instead of a wrong name or port, and what a stuck operation waits for. */

import { expect, test } from 'vitest';
import { project } from '../../plugins/node/support.ts';
import { play } from '../../support/play.ts';

const HDFS = { nn: { roles: ['NameNode', 'DataNode'] }, c1: {} };

async function reportOf(cluster: object | string, ...timeline: object[]): Promise<string> {
  const run = await play({ cluster, timeline }, { executor: 'inline' });
  run.expectFailed();
  return run.report().replace(/\s+/g, ' ');
}

test.each([
  [HDFS, 'hdfs dfs -ls hdfs://nn:9000/', /NameNode on nn listens on \S+:8020/],
  [
    { nn: { roles: ['QuorumPeerMain'] }, c1: {} },
    'zkCli.sh -server nn:2182 ls /',
    /QuorumPeerMain on nn listens on \S+:2181/,
  ],
])('a wrong port is answered with that of the master: %#', async (hosts, run, fact) => {
  const report = await reportOf({ hosts }, { host: 'c1', run });
  expect(report).toMatch(fact);
  expect(report).not.toContain('DataNode on nn listens');
});

test('a wrong application is answered with those that exist', async () => {
  const examples = '$HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-examples-*.jar';
  const hosts = { ...HDFS, rm: { roles: ['ResourceManager', 'NodeManager'] } };
  const report = await reportOf(
    { hosts },
    { host: 'c1', run: `hdfs dfs -put /etc/hosts /in && yarn jar ${examples} wordcount /in /out` },
    { expect: { application: 'wordcount', status: 'SUCCEEDED' } },
  );
  expect(report).toContain('no application `wordcount`, only `word count`');
});

test('a decommissioning that waits for a block report says so', async () => {
  const keys = { 'dfs.hosts.exclude': '/root/exclude', 'dfs.blockreport.initialDelay': '21000s' };
  const hosts = { ...HDFS, d2: { roles: ['DataNode'] } };
  const report = await reportOf(
    {
      hosts,
      conf: { 'hdfs-site.xml': { 'dfs.hosts.exclude': '/root/exclude' }, '/root/exclude': '' },
    },
    { fault: 'stop', process: 'DataNode', host: 'd2' },
    { host: 'd2', run: 'rm -rf /root/hdfs/datanode' },
    { configure: 'hdfs-site.xml', host: 'd2', set: keys },
    { heal: 'daemons' },
    { wait: '30s' },
    { host: 'nn', run: 'echo d2 > /root/exclude; hdfs dfsadmin -refreshNodes' },
    { expect: { datanode: 'd2', is: 'decommissioned' }, within: '1m' },
  );
  expect(report).toContain('waits for the first block report of d2');
});

const QUEUE = `import { definePlugin, t } from 'quorate/plugin';
export default definePlugin({
  name: 'queue',
  summary: 'Drops a job',
  events: {
    stored: t.event({ value: t.text() }, ({ value }) => 'stores ' + value),
    compacted: t.event({}, () => 'compacts its log'),
  },
  roles: {
    Queue: {
      summary: 'Keeps jobs',
      states: ['up'],
      main(sys) {
        sys.net.listen(7000, (client) => {
          sys.observe('stored', { value: 'j1' });
          sys.timer(1000, () => sys.observe('compacted', {}));
        });
        sys.state('up');
        return sys.forever();
      },
    },
  },
  workloads: {
    jobs: {
      summary: 'Submits one job',
      options: {},
      example: { workload: 'queue/jobs' },
      async main(sys, _, operations) {
        const submit = operations.begin('submit j1');
        sys.net.connect('q1', 7000);
        await sys.sleep(100);
        submit.acknowledged();
        await operations.stopped;
        submit.countsAs('lost');
        operations.verified(1);
      },
    },
  },
});`;

test("a hand-written workload's lost write is told with its events", async () => {
  const scenario = {
    cluster: { plugins: ['./queue.ts'], hosts: { q1: { roles: ['Queue'] }, c1: {} } },
    workloads: { users: { workload: 'queue/jobs', host: 'c1' } },
    timeline: [{ wait: '5s' }],
    eventually: { measure: 'users.lost', is: 0 },
  };
  const run = await play(scenario, { folder: project({ 'queue.ts': QUEUE }) });
  const sentences = run.expectFailed().lossEvents?.map(({ sentence }) => sentence);
  expect(sentences).toEqual(expect.arrayContaining(['stores j1', 'compacts its log']));
});
