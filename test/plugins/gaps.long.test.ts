/** What is not modelled never answers as the real software would: with "not found", or with "OK". */

import { expect, test } from 'vitest';
import { ABSENT } from '../../tools/docs/fidelity-pages.ts';
import { play } from '../support/play.ts';
import { REAL_SCRIPTS } from './real-scripts.ts';

const INLINE = { executor: 'inline' } as const;

test('each file of `bin` and `sbin` is installed, and refuses if it is declared absent', async () => {
  const declared = Object.values(ABSENT)
    .flatMap(({ tools }) => tools)
    .flatMap(([tool, paths]) => (tool === 'scripts' ? paths : []));
  const checks = Object.entries(REAL_SCRIPTS).flatMap(([home, paths]) =>
    paths.map((path) =>
      declared.includes(path)
        ? `$${home}/${path} 2>&1 | grep -q 'not modelled: this script' || echo ${path}`
        : `test -x $${home}/${path} || echo ${path}`,
    ),
  );
  const refused = [
    '. $HBASE_HOME/bin/hbase-config.sh',
    'bash $HBASE_HOME/bin/regionservers.sh uptime',
    'hbase shell -n $HBASE_HOME/bin/draining_servers.rb',
    'hbase org.jruby.Main $HBASE_HOME/bin/region_status.rb',
  ].map((run) => ({ host: 'c1', run, exit: 2, expect: { output: { contains: 'not modelled' } } }));
  const timeline = [
    { host: 'c1', run: `${checks.join('\n')}\necho end`, expect: 'end' },
    ...refused,
  ];
  const cluster = './clusters/full-stack/cluster.yaml';
  (await play({ cluster, start: 'configured', timeline }, INLINE)).expectPassed();
  expect(Object.values(REAL_SCRIPTS).flat()).toEqual(expect.arrayContaining(declared));
});

test('hbck finds damage in HDFS, and takes the parents of splits and merges for none', async () => {
  const finds = (damage: string, text: string) => [
    { host: 'm1', run: `T=/hbase/data/default/t; R=$(hdfs dfs -ls -C $T | tail -1); ${damage}` },
    { host: 'm1', run: 'hbase hbck', exit: 1, expect: { contains: text } },
  ];
  const shell = (lines: string) => ({ host: 'm1', run: `printf "${lines}\\n" | hbase shell -n` });
  const timeline = [
    shell(
      "create 't', 'f'\\ncreate 'u', 'f'\\nput 'u', 'a', 'f:c', 'v'\\nflush 'u'\\nsplit 'u', 'm'",
    ),
    shell("create 'v', 'f', SPLITS => ['m']"),
    {
      host: 'm1',
      run: `set -- $(hdfs dfs -ls -C /hbase/data/default/v | grep -o '[0-9a-f]*$' | tail -2)
        echo "merge_region '$1', '$2'" | hbase shell -n`,
    },
    { wait: '70s' },
    { host: 'm1', run: 'hbase hbck', expect: { contains: 'Status: OK' } },
    shell("create 'w', 'f', SPLITS => ['g', 'p']"),
    {
      host: 'm1',
      run: `row=$(echo "scan 'hbase:meta'" | hbase shell -n | grep -o 'w,g,[0-9a-f.]*' | head -1)
        echo "deleteall 'hbase:meta', '$row'" | hbase shell -n`,
    },
    ...finds('true', 'There is a hole in the region chain between g and p.'),
    ...finds('hdfs dfs -touchz $R/f/ab.$(basename $R)', 'Found lingering reference file'),
    ...finds('hdfs dfs -touchz $R/f/u=ab-cd', 'Found lingering HFileLink'),
    ...finds('hdfs dfs -cp $R $T/00; sleep 61', 'on HDFS, but not listed in hbase:meta'),
    ...finds('hdfs dfs -rm $R/.regioninfo', 'Unable to load .regioninfo from table t'),
    ...finds('hdfs dfs -rm -r $T/.tabledesc', 'Unable to read .tableinfo'),
    ...finds('hdfs dfs -rm -r $R', 'found in META, but not in HDFS, and deployed on r1'),
    ...finds('hdfs dfs -rm /hbase/hbase.version', 'Version file does not exist'),
  ];
  const hosts = {
    m1: { roles: ['QuorumPeerMain', 'NameNode', 'DataNode', 'HMaster'] },
    r1: { roles: ['HRegionServer'] },
  };
  const run = (await play({ cluster: { hosts }, timeline }, INLINE)).expectPassed();
  expect(run.report()).toContain('its status says nothing about');
});

test('`java` starts the classes of ZooKeeper with their options, and refuses all else', async () => {
  const run = (line: string, more: object = {}) => ({ host: 'm1', run: line, ...more });
  const java = 'java -cp "$ZK_HOME/lib/*"';
  const server = 'org.apache.zookeeper.server';
  const isRefused = { exit: 2, expect: { output: { contains: 'not modelled' } } };
  const timeline = [
    run(`${java} ${server}.auth.DigestAuthenticationProvider hdfs-zkfcs:mypassword`, {
      expect: { contains: 'hdfs-zkfcs:mypassword->hdfs-zkfcs:P/OQ' },
    }),
    run(`java -cp /tmp ${server}.PurgeTxnLog /d -n 3`, isRefused),
    run(`${java} org.example.Main`, isRefused),
    run("printf 'dataDir=/d\\nclientPort=2181\\n' >z.cfg"),
    run(`${java} -Dzookeeper.4lw.commands.whitelist=ruok ${server}.quorum.QuorumPeerMain z.cfg >out 2>&1 &
      echo $! >pid`),
    run('echo ruok | nc m1 2181', { expect: 'imok', within: '5s' }),
    run('kill -9 $(cat pid); sleep 1; nc -z m1 2181', { exit: 1 }),
  ];
  const cluster = { plugins: ['zookeeper'], hosts: ['m1'] };
  (await play({ cluster, start: 'configured', timeline }, INLINE)).expectPassed();
});

test('with `multiAddress.enabled`, servers use the first of their addresses, with a note', async () => {
  const hosts = ['m1', 'm2', 'm3'];
  const lines = hosts.map((host, at) => [
    `server.${at + 1}`,
    `${host}:2888:3888|${host}:2889:3889`,
  ]);
  const conf = {
    'zoo.cfg': Object.fromEntries(lines),
    'java.env': 'SERVER_JVMFLAGS=-Dzookeeper.multiAddress.enabled=true\n',
  };
  const timeline = [{ host: 'm1', run: 'zkCli.sh create /a' }];
  const run = await play({ cluster: { plugins: ['zookeeper'], hosts, conf }, timeline }, INLINE);
  expect(JSON.stringify(run.expectPassed().result)).toContain(
    'multiAddress.enabled is not modelled',
  );
});

test('a standby ResourceManager shows its own page about the cluster', async () => {
  const hosts = {
    m1: { roles: ['QuorumPeerMain', 'NameNode', 'DataNode', 'ResourceManager'] },
    m2: { roles: ['ResourceManager', 'NodeManager'] },
  };
  const run = 'curl -s $(hostname):8088/cluster/cluster';
  const timeline = [{ host: 'standby ResourceManager', run, expect: { contains: 'STANDBY' } }];
  (await play({ cluster: { hosts }, timeline }, INLINE)).expectPassed();
});
