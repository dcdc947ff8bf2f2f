/** Configuration files as a distribution writes them: many keys, also of other software. */

import { expect, it } from 'vitest';
import { quorate } from '../../../support/cli.ts';
import { folderOf, run, validate } from './directory.ts';

const site = (keys: Readonly<Record<string, string>>): string => {
  const properties = Object.entries(keys).map(
    ([name, value]) =>
      `    <property>\n      <name>${name}</name>\n      <value>${value}</value>\n    </property>\n`,
  );
  return `<configuration  xmlns:xi="http://www.w3.org/2001/XInclude">\n${properties.join('\n')}</configuration>\n`;
};

const SERVICES = 'yarn.nodemanager.aux-services';
const FILES = {
  'cluster.yaml':
    'plugins: [zookeeper, hdfs-ha, yarn-ha, hbase]\nhosts: [m1.dc1.example.com]\nconf: ./etc\n',
  'etc/zookeeper/zoo.cfg': 'tickTime=3000\ndataDir=/hadoop/zookeeper\nclientPort=2181\n',
  'etc/zookeeper/zookeeper-env.sh': 'export ZOO_LOG_DIR=/var/log/zookeeper\n',
  'etc/hadoop/core-site.xml': site({
    'fs.defaultFS': 'hdfs://m1.dc1.example.com:8020',
    'hadoop.proxyuser.hive.hosts': '*',
    'hadoop.security.authorization': 'false',
    'io.compression.codecs': 'org.apache.hadoop.io.compress.GzipCodec',
    'ipc.server.tcpnodelay': 'true',
    'fs.trash.intervall': '360',
  }),
  'etc/hadoop/hdfs-site.xml': site({
    'dfs.nameservices': 'prod',
    'dfs.hosts.exclude': '/etc/hadoop/conf/dfs.exclude',
    'dfs.namenode.rpc-address.prod.nn1': 'm9.dc1.example.com:8020',
  }),
  'etc/hadoop/workers': 'm1.dc1.example.com\nm1.dc1.exmaple.com\n',
  'etc/hadoop/yarn-site.xml': site({
    [SERVICES]: 'mapreduce_shuffle,spark_shuffle',
    [`${SERVICES}.spark_shuffle.class`]: 'org.apache.spark.network.yarn.YarnShuffleService',
  }),
  'etc/hadoop/hadoop-env.sh': 'export JAVA_HOME=/usr/jdk64/jdk1.8.0_112\n',
  'etc/hbase/hbase-site.xml': site({
    'hbase.rootdir': 'hdfs://m1.dc1.example.com:8020/apps/hbase/data',
    'hbase.zookeeper.quorum': 'm1.dc1.example.com',
    'hbase.cluster.distributed': 'true',
    'hbase.hregion.max.filesize': '10737418240',
    'dfs.domain.socket.path': '/var/lib/hadoop-hdfs/dn_socket',
    'manage.include.files': 'false',
    'our.own.key': 'false',
  }),
};

it('validation lists unsimulated properties, with the suspicious ones first', async () => {
  const { code, stdout, stderr } = await validate(FILES);
  const said = stdout + stderr;
  expect(code, said).toBe(0);
  expect(said).toMatch(
    /core-site\.xml:28:13 .*`fs\.trash\.intervall` is not a known property[\s\S]*did you mean `fs\.trash\.interval`\?[\s\S]*\n\S*core-site\.xml {2}4 warnings {2}conf\/not-modelled\n {4}each is not simulated and has no effect:\n {6}8 `hadoop\.proxyuser\.hive\.hosts`,/,
  );
  expect(said).toMatch(/`hbase\.hregion\.max\.filesize` is not simulated/);
  expect(said).toMatch(/`dfs\.domain\.socket\.path` is not simulated/);
  expect(said).toMatch(/`our\.own\.key` is not a known property.*\n[\s\S]*?Check the spelling/);
  expect(said).toMatch(/workers:2:1 .*the cluster has no host `m1\.dc1\.exmaple\.com`/);
  expect(said).toMatch(/hdfs-site\.xml:13:\d+ .*the cluster has no host `m9\.dc1\.example\.com`/);
  expect(said).not.toContain('zookeeper-env.sh');
  expect(said.match(/start-dfs\.sh/g)).toHaveLength(1);
});

it('all unsimulated properties in a file share one GitHub annotation', async () => {
  const argv = ['validate', '.', '--reporter', 'github-actions'];
  const { stdout } = await quorate(argv, {}, folderOf(FILES));
  const titles = [...stdout.matchAll(/^::warning .*title=([\w/-]+)/gm)].map(([, title]) => title);
  expect(titles.at(-1)).toBe('conf/not-modelled');
  expect(titles.length).toBeLessThan(15);
});

it("a distribution's zookeeper-env.sh is read, and NodeManagers start with third-party services", async () => {
  const scenario = `
cluster: ./cluster.yaml
start: configured
timeline:
  - { host: m1, run: "zkServer.sh start && ls /var/log/zookeeper", expect: { lines: { some: [zookeeper-root-server-m1.dc1.example.com.out] } } }
  - { host: m1, run: yarn --daemon start nodemanager }
  - { host: m1, run: "echo m1 > /etc/hadoop/conf/dfs.exclude; cat /etc/hadoop/conf/workers", expect: { contains: m1.dc1 } }
`;
  const { code, stdout } = await run({ ...FILES, 'a.yaml': scenario });
  // Every step passes, but the real NodeManager needs the class of that service.
  expect(stdout.match(/^✓/gm), stdout).toHaveLength(3);
  expect(stdout).toMatch(/UNKNOWN [\s\S]*check\/ignored-property\n.*spark_shuffle\.class/);
  expect(code).toBe(1);
});

it('validation says which file places a daemon, and which quorum address has no server', async () => {
  const { code, stdout, stderr } = await validate({
    'roles.yaml':
      'hosts: { m1: { roles: [NameNode] }, m2: {} }\nconf: { core-site.xml: { fs.defaultFS: "hdfs://m2" } }\n',
    'hbase.yaml': `plugins: [hbase]
hosts: { m1.example.com: { roles: [HMaster, HRegionServer] }, m2.example.com: {} }
conf:
  regionservers: "m1\\n"
  hbase-site.xml: { hbase.zookeeper.quorum: m2 }
`,
  });
  const said = stdout + stderr;
  expect(code, said).toBe(2);
  expect(said).toMatch(
    /`NameNode` runs on m1, but .*\n[\s\S]*its hosts are determined by `fs\.defaultFS/,
  );
  expect(said).not.toContain('`HRegionServer` runs on');
  expect(said).toContain('nothing listens at `m2`: m2 does not run a ZooKeeper server');
});
