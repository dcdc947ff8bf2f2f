/** After SIGTERM, the JVM of a daemon takes as long to exit as a real one. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

const ZOOKEEPER_PID = '$(cat $ZOOKEEPER_HOME/data/zookeeper_server.pid)';
const TERMINATE = { host: 'm1', run: `kill ${ZOOKEEPER_PID}`, as: 'term' };

async function expectToPass(cluster: string, timeline: readonly object[]): Promise<void> {
  (await play({ cluster: `quorate/${cluster}`, timeline })).expectPassed();
}

function exits(program: string, within: string, fields: object = {}) {
  const event = { event: 'process/exited', program, host: 'm1', ...fields };
  return { expect: event, since: 'term', within };
}

test.each([
  ['zookeeper', 'QuorumPeerMain', '320ms..410ms'],
  ['hdfs-ha', 'NameNode', '400ms..700ms'],
  ['hdfs-ha', 'DataNode', '400ms..700ms'],
  ['hdfs-ha', 'JournalNode', '400ms..700ms'],
  ['hdfs-ha', 'DFSZKFailoverController', '400ms..700ms'],
  ['yarn-ha', 'ResourceManager', '440ms..720ms'],
  ['yarn-ha', 'NodeManager', '400ms..700ms'],
  ['hbase', 'HMaster', '400ms..700ms'],
  ['hbase', 'HRegionServer', '1500ms..2200ms'],
])('in quorate/%s, a %s exits after %s', (cluster, role, within) =>
  expectToPass(cluster, [
    { fault: 'stop', process: role, host: 'm1', as: 'term' },
    exits(role, within),
  ]),
);

test.each([
  ['zookeeper', ZOOKEEPER_PID, 'zkServer.sh start', 'already running as process'],
  [
    'hdfs-ha',
    '$(cat /tmp/hadoop-root-namenode.pid)',
    'hdfs --daemon start namenode',
    'namenode is running as process',
  ],
])('in quorate/%s, a start directly after `kill` finds the old process', (name, pid, start, text) =>
  expectToPass(name, [
    { host: 'm1', run: `kill ${pid}; ${start}`, exit: 1, expect: { output: { contains: text } } },
  ]),
);

test('meanwhile, the port accepts connections and answers nothing', () =>
  expectToPass('zookeeper', [
    TERMINATE,
    { host: 'c1', run: 'nc -z m1 2181' },
    { host: 'c1', run: 'echo srvr | nc m1 2181', exit: 'any', expect: '' },
    { host: 'c1', run: 'nc -z m1 2181', exit: 1 },
  ]));

test('a second SIGTERM does not shorten the exit', () =>
  expectToPass('zookeeper', [
    TERMINATE,
    { host: 'm1', run: `kill ${ZOOKEEPER_PID}` },
    exits('QuorumPeerMain', '300ms..410ms'),
  ]));

test.each([
  ['KILL', { fault: 'kill', process: 'QuorumPeerMain', host: 'm1' }],
  ['POWER', { fault: 'power-off', host: 'm1', synced: true }],
])('%s ends it at once', (signal, fault) =>
  expectToPass('zookeeper', [
    TERMINATE,
    fault,
    exits('QuorumPeerMain', '50ms', { signal }),
    { wait: '1s' },
  ]),
);
