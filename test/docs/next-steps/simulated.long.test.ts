/** The cheat sheet's faults and checks mean what it says for a simulated role, and for the built-in systems. */

import { test } from 'vitest';
import { tunedName } from '../../../core/scenario/named-clusters.ts';
import { play } from '../../support/play.ts';
import { testPairsOn } from './pairs.ts';

testPairsOn('simulated role');

const WHOLE = '{ expect: { cluster: whole }, within: 5m }';

test.each([
  ['zookeeper', 'QuorumPeerMain', 'zkServer.sh start'],
  ['hdfs-ha', 'NameNode', 'hdfs --daemon start namenode'],
  ['yarn-ha', 'ResourceManager', 'yarn --daemon start resourcemanager'],
  ['hbase', 'HRegionServer', 'hbase-daemon.sh start regionserver'],
])('in quorate/%s, a %s is gone after `stop`, and its script starts it', (name, role, start) =>
  expectToPass(name, [
    `{ fault: stop, process: ${role}, host: m1 }`,
    `{ expect: { process: ${role}, host: m1, is: gone } }`,
    `{ host: m1, run: ${start} }`,
    WHOLE,
  ]),
);

test.each([
  [{ restart: 'always' }, {}],
  [{ restart: 'on-failure' }, { timeout: '1ms' }],
])('a daemon stays down after `stop` under `systemd: %j`', async (systemd, options) => {
  const daemon = { process: 'QuorumPeerMain', host: 'm1' };
  const timeline = [
    { fault: 'stop', ...daemon, ...options },
    { expect: { ...daemon, is: 'gone' }, for: '1m' },
  ];
  (await play({ cluster: { extends: 'quorate/zookeeper', systemd }, timeline })).expectPassed();
});

test.each([
  [{ host: 'm1', run: 'zkServer.sh start' }, 'gone'],
  [{ host: 'm1', run: 'systemctl start zookeeper' }, 'running'],
  [{ heal: 'everything' }, 'running'],
])('after `stop` and %j, systemd leaves a killed daemon %s', async (start, is) => {
  const daemon = { process: 'QuorumPeerMain', host: 'm1' };
  const timeline = [
    { fault: 'stop', ...daemon },
    start,
    { fault: 'kill', ...daemon },
    { wait: '1m' },
    { expect: { ...daemon, is } },
  ];
  (await play({ cluster: { extends: 'quorate/zookeeper', systemd: {} }, timeline })).expectPassed();
});

test.each<[claim: string, cluster: string, steps: string[]]>([
  [
    '`znode` sees what a client has just written and deleted',
    'zookeeper',
    [
      '{ host: c1, run: zkCli.sh -server m1 create /a x }',
      '{ expect: { znode: /a, is: x } }',
      '{ host: c1, run: zkCli.sh -server m1 delete /a }',
      '{ expect: { znode: /a, exists: false } }',
    ],
  ],
  [
    '`hdfs` sees a file that was just written, with its replicas',
    'hdfs-ha',
    [
      '{ host: c1, run: echo hello | hdfs dfs -put - /a }',
      '{ expect: [{ hdfs: /a, is: hello }, { hdfs: /a, live-replicas: 3 }] }',
    ],
  ],
  [
    '`row` sees a cell that was just written',
    'hbase',
    [
      `{ host: c1, run: hbase shell -n, stdin: "create 't', 'f'; put 't', 'r1', 'f:q', 'v'" }`,
      '{ expect: { row: r1, table: t, column: "f:q", is: v } }',
    ],
  ],
  [
    '`application` sees a job whose command has just ended',
    'yarn-ha',
    [
      '{ host: c1, run: hdfs dfs -put /etc/hosts /in }',
      '{ host: c1, run: yarn jar $HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-examples-*.jar wordcount /in /out }',
      '{ expect: { application: word count, status: SUCCEEDED, attempts: 1 } }',
    ],
  ],
  ...['count: active NameNode, except: old, is: 1', 'cluster: led', 'cluster: serving'].map(
    (check): [string, string, string[]] => [
      `a client can write as soon as \`${check}\` holds after a failover`,
      'hdfs-ha',
      [
        '{ let: { old: active NameNode } }',
        '{ fault: kill, process: NameNode, host: old }',
        `{ expect: { ${check} }, within: 30s }`,
        '{ host: c1, run: hdfs dfs -put /etc/hosts /a }',
      ],
    ],
  ),
  [
    'the next server may go as soon as `redundant` holds',
    'hdfs-ha',
    [
      '{ fault: restart, process: JournalNode, host: m1 }',
      '{ expect: { cluster: redundant }, within: 5m }',
      '{ fault: kill, process: JournalNode, host: m2 }',
      '{ host: c1, run: hdfs dfs -put /etc/hosts /a }',
    ],
  ],
  [
    'a DataNode that `datanode` calls dead is so in the report',
    'hdfs-ha',
    [
      '{ fault: kill, process: DataNode, host: m3 }',
      '{ expect: { datanode: m3, is: dead }, within: 15m }',
      '{ host: c1, run: hdfs dfsadmin -report -dead, expect: { contains: Dead datanodes (1) } }',
    ],
  ],
  [
    '`log` sees the last line of a daemon that was just stopped',
    'hdfs-ha',
    [
      '{ fault: stop, process: NameNode, host: m1 }',
      '{ expect: { log: NameNode, any-host: [m1, m2], contains: SHUTDOWN_MSG } }',
    ],
  ],
])('%s', (_, cluster, steps) => expectToPass(cluster, steps));

test('a client can write as soon as `measure` counts a write since the fault', async () => {
  const run = await play(
    {
      cluster: 'quorate/zookeeper',
      workloads: { users: { workload: 'zookeeper/counters', host: 'c1' } },
      timeline: [
        { expect: { measure: 'users.acknowledged-writes', is: 'at least 1' }, within: '30s' },
        { fault: 'kill', process: 'leader QuorumPeerMain', as: 'f' },
        {
          expect: { measure: 'users.acknowledged-writes', since: 'f', is: 'at least 1' },
          within: '30s',
        },
        { expect: { count: 'leader QuorumPeerMain', is: 1 } },
        { host: 'c1', run: 'zkCli.sh -server m1,m2,m3 create /a x' },
      ],
    },
    { strict: true },
  );
  run.expectPassed();
});

async function expectToPass(cluster: string, steps: readonly string[]): Promise<void> {
  const scenario = `cluster: ${tunedName(`quorate/${cluster}`)}\ntimeline: [${steps.join(', ')}]`;
  (await play(scenario, { strict: true })).expectPassed();
}
