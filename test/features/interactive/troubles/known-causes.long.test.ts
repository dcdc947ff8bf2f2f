/** `quorate troubles` on the logs of scenarios whose cause is known: its answer must be right, and not just exist. */

import { expect, test } from 'vitest';
import { allTroubles } from '../../../../cli/commands/troubles/log-lines.ts';
import { scanLogs } from '../../../../cli/commands/troubles/scan.ts';
import { play } from '../../../support/play.ts';

const ZOOKEEPER = { hosts: { m1: { roles: ['QuorumPeerMain'] } } };
const HDFS = { hosts: { m1: { roles: ['NameNode', 'DataNode'] } } };
const HA = {
  hosts: {
    m1: { roles: ['QuorumPeerMain', 'JournalNode', 'NameNode', 'DFSZKFailoverController'] },
    m2: { roles: ['NameNode', 'DFSZKFailoverController', 'DataNode'] },
  },
};
const configure = (file: string, set: object) => ({ configure: file, host: 'm1', set });
const type = (run: string) => ({ host: 'm1', run, exit: 'any' });
const restart = (daemon: string) =>
  type(`hdfs --daemon stop ${daemon}; hdfs --daemon start ${daemon}`);

test.each([
  {
    cause: 'a comment after a port',
    cluster: ZOOKEEPER,
    steps: [configure('zoo.cfg', { 'server.1': 'm1:2888:3888 # me' }), type('zkServer.sh restart')],
    log: '/root/zookeeper-*/logs/*',
    answer: 'zk-port-not-a-number',
  },
  {
    cause: 'a count with a unit',
    cluster: HDFS,
    steps: [
      type(
        `sed -i 's#</configuration>#<property><name>dfs.namenode.handler.count</name><value>10x</value></property>&#' /root/hadoop-*/etc/hadoop/hdfs-site.xml`,
      ),
      restart('namenode'),
    ],
    log: '/root/hadoop-*/logs/*-namenode-*.log',
    answer: 'not-a-number',
  },
  {
    cause: 'a second format of the NameNode',
    cluster: HDFS,
    steps: [type('stop-dfs.sh; hdfs namenode -format -force; start-dfs.sh')],
    log: '/root/hadoop-*/logs/*-datanode-*.log',
    answer: 'hdfs-incompatible-cluster-ids',
  },
  {
    cause: 'a journal of another namespace',
    cluster: HA,
    steps: [
      type('hdfs --daemon stop journalnode; hdfs --daemon stop namenode'),
      type(
        `sed -i 's/^namespaceID=.*/namespaceID=7/' $(find $(hdfs getconf -confKey dfs.journalnode.edits.dir) -name VERSION)`,
      ),
      type('hdfs --daemon start journalnode; sleep 5; hdfs --daemon start namenode'),
    ],
    log: '/root/hadoop-*/logs/*-namenode-*.log',
    answer: 'journal-of-other-namespace',
  },
])('names $cause', async ({ cluster, steps, log, answer }) => {
  const run = await play({ cluster, timeline: [...steps, { wait: '30s' }, type(`cat ${log}`)] });
  const printed = run.result.steps.at(-1)!.commands.flatMap(({ output }) => output);
  const text = printed.map((part) => (part.stream === 'stdout' ? part.text : '')).join('');
  const { found } = await scanLogs([{ name: 'log', lines: text.split('\n') }], allTroubles());
  const ids = found.map(({ name }) => name.split('/')[1]);
  expect(ids).toContain(answer);
  // These only wrap the cause.
  for (const wrapper of ['start-failed', 'hdfs-journal-quorum-lost'])
    expect(ids).not.toContain(wrapper);
});
