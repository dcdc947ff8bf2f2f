/** The lines of logs that people search for, in the logs and in the report of a failure. */

import { describe, expect, it } from 'vitest';
import { run } from './directory.ts';

const ALONE = `
name: nobody else is there
cluster: { plugins: [zookeeper], hosts: [a, b, c] }
start: configured
timeline:
  - { host: b, run: zkServer.sh start }
  - { wait: 3s }
  - { expect: { log: QuorumPeerMain, host: b, contains: "New election. My id = 2" } }
  - { expect: { log: QuorumPeerMain, host: b, contains: "Cannot open channel to 1 at election address a/" } }
`;

const NO_SNAPSHOT = `
name: a log of transactions without a snapshot
cluster: { plugins: [zookeeper], hosts: [a, b, c] }
timeline:
  - { host: a, run: zkCli.sh create /x 1 }
  - { host: c, run: "zkServer.sh stop; rm /root/zookeeper-3.8.4/data/version-2/snapshot.*; zkServer.sh start", exit: any }
  - { wait: 2s }
  - { expect: { log: QuorumPeerMain, host: c, contains: Unable to load database on disk } }
  - { fault: disk, host: b, is: full }
  - { host: a, run: zkCli.sh create /y 2, exit: any, without: { warning: check/known-bug, because: b is not restarted } }
  - { wait: 3s }
  - { expect: { log: QuorumPeerMain, host: b, contains: "Severe unrecoverable error, from thread" } }
`;

const EVERYWHERE = `
name: each server listens everywhere
cluster:
  plugins: [zookeeper]
  hosts:
    a: { conf: { zoo.cfg: { server.1: "0.0.0.0:2888:3888" } } }
    b: { conf: { zoo.cfg: { server.2: "0.0.0.0:2888:3888" } } }
  conf: { zoo.cfg: { server.1: "a:2888:3888", server.2: "b:2888:3888" } }
timeline:
  - { expect: { count: leader QuorumPeerMain, is: 1 } }
`;

const NOT_FORMATTED = `
name: nobody formatted it
cluster: { plugins: [zookeeper, hdfs-ha], hosts: [a], conf: { core-site.xml: { fs.defaultFS: "hdfs://a:9000" } } }
start: configured
timeline:
  - { host: a, run: hdfs getconf -confKey hadoop.security.authentication, expect: simple }
  - { host: a, run: hdfs --daemon start namenode, exit: any }
  - { wait: 5s }
  - { expect: { process: NameNode, host: a } }
`;

const OLD_FOLDER = `
name: the folder of a Hadoop 2 cluster
cluster: { plugins: [zookeeper, hdfs-ha], hosts: [a, b], conf: ./etc }
timeline:
  - { expect: { process: DataNode, host: b } }
`;
const SITE =
  '<configuration><property><name>fs.defaultFS</name><value>hdfs://a:9000</value></property></configuration>\n';

describe('logs and reports', () => {
  it('logs say which peer a server cannot reach, what it cannot read, and that its disk is full', async () => {
    const files = { 'alone.yaml': ALONE, 'unread.yaml': NO_SNAPSHOT, 'open.yaml': EVERYWHERE };
    const { code, stdout } = await run(files);
    expect(code, stdout).toBe(0);
  });

  it('a report quotes the reason why a process exited', async () => {
    const { code, stdout } = await run({ 'new.yaml': NOT_FORMATTED });
    expect(code).toBe(1);
    expect(stdout).toContain('storage directory does not exist or is not accessible.');
  });

  it('a report quotes the output of a stuck process', async () => {
    const leader = '  - { expect: { count: leader QuorumPeerMain, is: 1 }, within: 5s }\n';
    const { code, stdout } = await run({ 'stuck.yaml': ALONE + leader }, '-v');
    expect(code).toBe(1);
    expect(stdout).toMatch(
      /errors [\s\S]*last warnings from QuorumPeerMain on b:[\s\S]*Cannot open channel to/,
    );
  });

  it('a report suggests the intended command', async () => {
    const typo = EVERYWHERE.replace(/ {2}- \{ expect.*/, '  - { host: a, run: zkSever.sh status }');
    const { code, stdout } = await run({ 'typo.yaml': typo });
    expect(code).toBe(1);
    expect(stdout).toContain('Use `zkServer.sh` instead.');
  });
});

it('the workers file is accepted under its old name', async () => {
  const files = { 'etc/core-site.xml': SITE, 'etc/slaves': 'b\r\n', 'old.yaml': OLD_FOLDER };
  const { code, stdout } = await run(files);
  expect(code, stdout).toBe(0);
});
