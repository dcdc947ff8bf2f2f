/** Names, ports and commands on older releases of Hadoop. */

import { expect, test } from 'vitest';
import { releases as hbaseReleases } from '../../../../plugins/hbase/releases.ts';
import { play } from '../../../support/play.ts';

const HA_CLIENT = Object.entries({
  'fs.defaultFS': 'hdfs://ns',
  'dfs.nameservices': 'ns',
  'dfs.namenode.rpc-address.ns.gone': 'gone:8020',
  'dfs.namenode.rpc-address.ns.a': 'a:8020',
  'dfs.client.failover.proxy.provider.ns':
    'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider',
})
  .map(([key, value]) => `-D${key}=${value}`)
  .join(' ');

const listWith = (nameNodes: string) =>
  `hdfs dfs ${HA_CLIENT} -Ddfs.ha.namenodes.ns=${nameNodes} -ls /`;
const works = (run: string) => ({ host: 'a', run });
const fails = (command: string, exit: number, line: string) => [
  { host: 'a', run: `${command} >/tmp/out 2>&1`, exit },
  works(`grep -F -e "${line}" /tmp/out`),
];

function clusterOf(hadoop: string) {
  return {
    hosts: { a: { roles: ['NameNode', 'DataNode', 'ResourceManager', 'NodeManager'] } },
    conf: { 'core-site.xml': { 'fs.defaultFS': 'hdfs://a:8020' } },
    software: { hadoop },
  };
}

test('a Hadoop 2.7 client fails when it gets to a NameNode whose name is unknown', async () => {
  const run = await play({
    cluster: clusterOf('2.7.7'),
    timeline: [
      ...fails(listWith('gone,a'), 255, '-ls: java.net.UnknownHostException: gone'),
      works(listWith('a,gone')),
    ],
  });
  run.expectPassed();
});

test('Hadoop 2.7 rejects later commands and options, or notes them', async () => {
  const run = await play({
    cluster: clusterOf('2.7.7'),
    timeline: [
      ...fails('hdfs haadmin -getAllServiceState', 255, 'getAllServiceState: Unknown command'),
      ...fails('hadoop fs -Da=b -ls -R -t /', 255, '-ls: Illegal option -t'),
      ...fails('hdfs dfs -touch /a', 255, '-touch: Unknown command'),
      ...fails('hdfs fsck / -maintenance', 255, "fsck: Illegal option '-maintenance'"),
      ...fails('yarn node -list -showDetails', 1, 'Unrecognized option: -showDetails'),
      ...fails('yarn application -Da=b -list', 1, 'Unrecognized option: -Da=b'),
      works('hdfs dfs -ls -d / && yarn application -list && hdfs dfsadmin -safemode forceExit'),
      works(listWith('a').replace('ConfiguredFailover', 'RequestHedging')),
      works('sed -i s/a:8020/a:8021/ hadoop-3.3.6/etc/hadoop/*-site.xml'),
      works('hdfs dfsadmin -refreshNamenodes a:9867'),
      works('stop-dfs.sh'),
    ],
  });

  run.expectPassed();
  expect(run.result.caveats?.map(({ name }) => name).sort()).toEqual([
    'RequestHedgingProxyProvider',
    'dfsadmin -refreshNamenodes',
    'hdfs dfsadmin -safemode forceExit',
    'stop-dfs.sh on Hadoop 2',
    'the move of port 50020 to 9867',
  ]);
});

test('Hadoop 2.10 skips an unknown NameNode, has more options, and serves its default web port', async () => {
  const run = await play({
    cluster: clusterOf('2.10.2'),
    timeline: [
      works(listWith('gone,a')),
      works('hdfs dfs -ls -t /'),
      works('curl -fs a:50075/jmx'),
    ],
  });
  run.expectPassed();
});

test.each([
  ['2.7.7', 0],
  ['2.10.2', 1],
])(
  'only a ZKFC with an old client fails for one unknown ZooKeeper server: %s',
  async (hadoop, exit) => {
    const run = await play({
      cluster: {
        extends: 'quorate/hdfs-ha-defaults',
        conf: { 'core-site.xml': { 'ha.zookeeper.quorum': 'm1:2181,gone:2181' } },
        software: { hadoop },
      },
      start: 'configured',
      timeline: [
        { host: 'm1', run: 'hdfs zkfc -formatZK >/tmp/out 2>&1', exit: 'nonzero' },
        {
          host: 'm1',
          run: `grep 'earlier exception java.net.UnknownHostException: gone' /tmp/out`,
          exit,
        },
      ],
    });
    run.expectPassed();
    const notes = run.result.caveats?.map(({ name }) => name) ?? [];
    expect(notes.includes('The exit status of a ZKFC')).toBe(hadoop === '2.7.7');
  },
);

test('Hadoop 2 notes later subcommands, and default ports that no property sets', async () => {
  const cluster = clusterOf('2.7.7');
  const site = { 'dfs.datanode.ipc.address': '0.0.0.0:50020' };
  const run = await play({
    cluster: { ...cluster, conf: { ...cluster.conf, 'hdfs-site.xml': site } },
    timeline: [
      works('hdfs dfs -put /etc/hosts /a && nc -z a 50075 && nc -z a 50020 && nc -z a 9870'),
      works('! (: < /dev/tcp/a/50010) && nc -z a 9864'),
      works('yarn app -list; mapred streaming; true'),
    ],
  });
  run.expectPassed();
  expect(run.result.caveats?.map(({ name }) => name)).toEqual([
    'the move of port 50010 to 9866',
    'the move of port 50075 to 9864',
    'yarn app',
    'mapred streaming',
  ]);
});

test('Hadoop 2 notes its default web port if the generated files set another', async () => {
  const run = await play({ cluster: clusterOf('2.7.7'), timeline: [works('! nc -z a 50070')] });
  run.expectPassed();
  expect(run.result.caveats?.map(({ name }) => name)).toEqual(['the default port 50070']);
});

test.each([
  [
    'takes no unit for the bandwidth',
    fails('hdfs dfsadmin -setBalancerBandwidth 10m', 255, 'NumberFormatException: For input'),
  ],
  [
    'does not call its own property names deprecated',
    [
      {
        ...works('hdfs getconf -confKey dfs.namenode.replication.interval 2>&1 | grep deprecated'),
        exit: 1,
      },
    ],
  ],
  [
    'prints a shorter application report',
    [
      works(
        'hadoop jar hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar pi -Dmapreduce.framework.name=yarn 1 1',
      ),
      works("yarn application -list -appStates ALL | grep -o '^application_[0-9_]*' >id"),
      works('yarn application -status $(cat id) >report && ! grep Aggregation report'),
    ],
  ],
])('Hadoop 2.7 %s', async (_, timeline) => {
  const cluster = { ...clusterOf('2.7.7'), plugins: ['mapreduce'] };
  const run = await play({ cluster, timeline });
  run.expectPassed();
});

test('Hadoop 3.0 has no observers', async () => {
  const run = await play({
    cluster: clusterOf('3.0.3'),
    start: 'configured',
    timeline: fails('hdfs haadmin -transitionToObserver a', 255, 'Observer: Unknown command'),
  });
  run.expectPassed();
});

test('old HBase bundles the client of ZooKeeper 3.4', () => {
  const clientOf = (hbase: string) => hbaseReleases.product?.bundles?.({ hbase }).zookeeper;
  expect(['1.2.0', '2.2.7', '2.4.18'].map(clientOf)).toEqual(['3.4.6', '3.4.10', '3.8.4']);
});

test.each([
  ['3.1.1', 3],
  ['3.1.3', 1],
  ['3.2.0', 2],
  ['3.2', 0],
])('Hadoop %s rejects %i of three additions of patch releases', async (hadoop, count) => {
  const calls = ['-touch', '-tail -s 1', '-expunge -immediate x'].map((call) => `hdfs dfs ${call}`);
  const command = `(${calls.join('; ')}) 2>&1 | grep -E 'Unknown command|Illegal option' | wc -l`;

  const run = await play({
    cluster: clusterOf(hadoop),
    start: 'configured',
    timeline: [{ ...works(command), expect: `${count}` }],
  });
  run.expectPassed();
});

test.each([
  ['2.7.7', 'j3', true],
  ['2.7.7', 'w1', false],
  ['2.10.2', 'j3', false],
])('a takeover on Hadoop %s while %s is silent may block: %s', async (hadoop, silent, mayBlock) => {
  const run = await play({
    cluster: {
      software: { hadoop },
      hosts: {
        'm[1:2]': { roles: ['NameNode', 'DFSZKFailoverController', 'JournalNode'] },
        j3: { roles: ['JournalNode'] },
        w1: { roles: ['DataNode'] },
        z1: { roles: ['QuorumPeerMain'] },
      },
    },
    timeline: [
      { wait: '20s' },
      { fault: 'partition', between: [silent, 'rest'] },
      { wait: '70s' },
      { fault: 'kill', process: 'NameNode', host: 'active NameNode' },
      { expect: { count: 'active NameNode', is: 1 }, within: '1m' },
    ],
  });

  run.expectPassed();
  const names = (run.result.caveats ?? []).map(({ name }) => name);
  expect(names.includes('The wait for an unreachable JournalNode')).toBe(mayBlock);
});
