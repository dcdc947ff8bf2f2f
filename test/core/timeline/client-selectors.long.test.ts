/** Faults can select every process that `jps` prints. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const COMMANDS = [
  'zkCli.sh -server m1:2181',
  'hbase zkcli',
  'hbase shell',
  'hbase hbck',
  'hbase canary',
  'hbase rowcounter t',
  'hbase snapshot info -list-snapshots',
  'hdfs dfs -ls /',
  'hdfs dfsadmin -report',
  'hdfs haadmin -getAllServiceState',
  'hdfs fsck /',
  'hdfs balancer',
  'yarn application -list',
  'yarn node -list',
  'yarn rmadmin -refreshQueues',
  'mapred job -list',
  'yarn jar $HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-examples-*.jar pi 1 1',
];

test('killing each name that `jps` prints leaves no Java process', async () => {
  const cluster = 'quorate/full-stack-tuned';
  const start = [
    // Without a network, the clients keep waiting.
    { fault: 'partition', between: ['c1', 'rest'] },
    ...COMMANDS.map((command) => ({
      host: 'c1',
      run: `sleep 100 | ${command} > /dev/null 2>&1 &`,
    })),
    { wait: '2s' },
    { host: ['c1', 'm1'], run: 'jps | grep -v Jps | cut -d " " -f 2' },
  ];
  const listed = await play({ cluster, timeline: start });
  listed.expectPassed();
  const printed = listed.result.steps.at(-1)!.commands.map(({ host, output }) => ({
    host,
    names: output
      .filter(({ stream }) => stream === 'stdout')
      .map(({ text }) => text)
      .join('')
      .trim()
      .split('\n'),
  }));
  expect(printed[0]!.names).toHaveLength(COMMANDS.length);

  const kills = printed.flatMap(({ host, names }) => [
    { fault: 'kill', process: names.map((name) => `each ${name}`), host },
    ...names.map((process) => ({ expect: { process, host, is: 'gone' } })),
  ]);
  const isEmpty = { host: 'c1', run: 'jps | cut -d " " -f 2', expect: 'Jps' };
  (await play({ cluster, timeline: [...start, ...kills, isEmpty] })).expectPassed();
});

function withTwoClients(...steps: string[]) {
  return play(`cluster: quorate/zookeeper
timeline:
  - { host: c1, terminal: alice, run: "zkCli.sh -server m1:2181" }
  - { host: c1, terminal: bob, run: "zkCli.sh -server m1:2181" }
  - { terminal: alice, type: create -e /alice }
  - { terminal: bob, type: create -e /bob }
${steps.map((step) => `  - ${step}`).join('\n')}
`);
}

test.each(['pause', 'kill', 'stop', 'expire-session'])(
  '`%s` of a terminal hits only the client in it',
  async (fault) => {
    const run = await withTwoClients(
      `{ fault: ${fault}, process: alice }`,
      '{ expect: { znode: /alice, exists: false }, within: 1m }',
      '{ expect: { znode: /bob, exists: true }, for: 10s }',
    );
    run.expectPassed();
  },
);

test('a client continues when its pause is healed', async () => {
  const run = await withTwoClients(
    '{ fault: pause, process: each ZooKeeperMain, as: frozen }',
    '{ expect: { process: each ZooKeeperMain, host: c1, is: paused } }',
    '{ expect: { count: ZooKeeperMain, is: 2 } }',
    '{ heal: frozen }',
    '{ terminal: alice, type: ls /, expect: { contains: bob } }',
  );
  run.expectPassed();
});

test('a name from `let` keeps its meaning if a client has the same name', async () => {
  const run = await withTwoClients('{ let: { keytool: m1 } }', '{ fault: kill, process: keytool }');
  expect(run.expectFailed().message).toContain('hosts under `host`');
});

test.each([
  [['{ fault: pause, process: ZooKeeperMain }'], 'by the name of its terminal'],
  [['{ fault: restart, process: alice }'], 'only a command can start it'],
  [['{ fault: kill, process: bob }', '{ fault: kill, process: bob }'], 'no Java client is running'],
  [['{ expect: { process: ZooKeeperMain, host: c1, is: gone } }'], 'the check failed'],
  [['{ expect: { process: ZooKeeperMain, is: gone } }'], 'the check failed'],
  [
    ['{ fault: pause, process: alice }', '{ expect: { znode: /alice, exists: true }, for: 1m }'],
    'the check failed',
  ],
])('%j fails: %s', async (steps, message) => {
  expect((await withTwoClients(...steps)).expectFailed().message).toContain(message);
});
