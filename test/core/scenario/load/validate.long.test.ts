/** `validate` says what the software would say in its first seconds, and nothing that is false. */

import { describe, expect, it } from 'vitest';
import { type Files, validate } from './directory.ts';

const zookeeper = (cfg: string, hosts = '[m1, m2, m3]'): Files => ({
  'cluster.yaml': `plugins: [zookeeper]\nhosts: ${hosts}\nconf: { zoo.cfg: ./zoo.cfg }\n`,
  'zoo.cfg': cfg,
});
const START = 'tickTime=2000\ninitLimit=5\nsyncLimit=2\ndataDir=/data\nclientPort=2181\n';
const SERVERS = 'server.1=m1:2888:3888\nserver.2=m2:2888:3888\n';

const hdfs = (site: string, defaultFS = 'hdfs://ns'): Files => ({
  'cluster.yaml': `plugins: [zookeeper, hdfs-ha]
hosts: [m1, m2]
conf:
  core-site.xml: { fs.defaultFS: "${defaultFS}", my.own: m1 }
  hdfs-site.xml:
    dfs.nameservices: ns
    dfs.ha.namenodes.ns: nn1,nn2
    dfs.namenode.rpc-address.ns.nn1: "\${my.own}:9000"
    dfs.namenode.rpc-address.ns.nn2: m2:9000
    dfs.namenode.decommission.nodes.per.interval: 5
${site}`,
});
const PROXY = 'dfs.client.failover.proxy.provider';

/** What is wrong -> the files, the place, and a part of what is said. */
const MISTAKES: readonly (readonly [string, Files, string, string])[] = [
  [
    'a blank behind a line',
    zookeeper(`${START}${SERVERS}server.3=m3:2888:3888 \n`),
    'zoo.cfg:8:1',
    'Address unresolved: m3:3888',
  ],
  [
    'no initLimit',
    zookeeper(`dataDir=/data\nclientPort=2181\n${SERVERS}`),
    'zoo.cfg:',
    'initLimit is not set',
  ],
  [
    'no dataDir',
    zookeeper(`initLimit=5\nsyncLimit=2\nclientPort=2181\n${SERVERS}`),
    'zoo.cfg:',
    'dataDir is not set',
  ],
  [
    'a port above 65535',
    zookeeper(`${START}${SERVERS}server.3=m3:2888:70000\n`),
    'zoo.cfg:8:1',
    'port out of range:70000',
  ],
  [
    'one port twice',
    zookeeper(`${START}${SERVERS}server.3=m3:2888:2888\n`),
    'zoo.cfg:8:1',
    'must be different',
  ],
  [
    'an unknown host',
    zookeeper(`${START}${SERVERS}server.3=m9:2888:3888\n`),
    'zoo.cfg:8:1',
    'points to `m9`, but the cluster has no such host',
  ],
  ['no server lines', zookeeper(START), 'zoo.cfg:', '3 servers each run standalone'],
  ['no proxy provider', hdfs(''), 'cluster.yaml:7:5', `${PROXY}.ns\` is not set`],
  [
    'a nameservice spelt in two ways',
    hdfs(`    ${PROXY}.NS: x\n`),
    'cluster.yaml:11:5',
    'Did you mean `ns`?',
  ],
  [
    'a NameNode that no list has',
    hdfs('    dfs.namenode.rpc-address.ns.nn9: m2:9001\n'),
    'cluster.yaml:11:5',
    '`dfs.ha.namenodes.ns` contains `nn1`, `nn2`, but not `nn9`',
  ],
  [
    'a default that is not there',
    hdfs('', 'hdfs://nss'),
    'cluster.yaml:4:',
    'java.net.UnknownHostException: nss',
  ],
];

describe('validate', () => {
  it.each(MISTAKES)('`validate` warns about %s', async (_, files, place, said) => {
    const { code, stdout } = await validate(files);
    expect(code).toBe(0);
    expect(stdout).toContain(place);
    expect(stdout).toContain(said);
    expect(stdout).not.toContain('conf/unknown-key');
  });

  it('`validate` reports an unsupported shell feature in a script, with its line', async () => {
    const { stdout } = await validate({
      'cluster.yaml':
        'plugins: [zookeeper, hdfs-ha]\nhosts: [m1]\nconf: { hadoop-env.sh: ./hadoop-env.sh }\n',
      'hadoop-env.sh': 'export A=1\nif true; then\n  coproc cat\nfi\n',
    });
    expect(stdout).toMatch(/hadoop-env\.sh:3:\d+ .*does not support this: coproc/);
  });

  it('`validate` suggests the option that accepts the value, and an existing command', async () => {
    const { stdout } = await validate({
      'steps.yaml': `name: words
cluster: { plugins: [zookeeper], hosts: [m1, m2, m3] }
timeline:
  - { fault: kill, role: QuorumPeerMain }
  - { fault: partition, hosts: [[m1], [m2, m3]] }
`,
      'command.yaml':
        'name: typo\ncluster: { hosts: [m1] }\ntimeline:\n  - { host: m1, run: zkSever.sh start }\n',
    });
    for (const meant of ['process', 'between', 'zkServer.sh']) {
      expect(stdout).toContain(`did you mean \`${meant}\`?`);
    }
  });

  it('`validate` recognizes several user variables exported on one line', async () => {
    const { stdout } = await validate({
      'cluster.yaml':
        'plugins: [zookeeper, hdfs-ha]\nhosts: [m1]\nconf: { core-site.xml: { fs.defaultFS: "hdfs://m1:9000" }, hadoop-env.sh: ./hadoop-env.sh }\n',
      'hadoop-env.sh': 'export HDFS_NAMENODE_USER=root HDFS_DATANODE_USER=root\n',
    });
    expect(stdout).toContain('no problems');
    expect(stdout).not.toContain('hadoop-common/daemon-user');
  });
});
