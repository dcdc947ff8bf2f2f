/** Names of hosts as on Linux: `/etc/hosts` of each host decides, right or wrong. */

import { describe, expect, it } from 'vitest';
import { run, validate } from './directory.ts';

const NAMES = `
name: names of hosts
cluster:
  plugins: [zookeeper, hdfs-ha]
  hosts:
    01-master.lab.example: { aliases: [namenode, NN.lab] }
    10-0-0-2: {}
  conf:
    core-site.xml: { fs.defaultFS: "hdfs://NameNode:9000" }
    zoo.cfg: { server.1: "01-MASTER:2888:3888", server.2: "10-0-0-2:2888:3888" }
    workers: "namenode\\n"
timeline:
  - { host: 01-master.lab.example, run: "hostname; hostname -f; hostname -s; hostname -i" }
  - { host: 10-0-0-2, run: "nc -z 01-Master 9000 && nc -z nn.lab 9000 && nc -z namenode. 9000 && hdfs dfs -ls /" }
  - { expect: { count: leader QuorumPeerMain, is: 1 } }
  - { expect: { process: DataNode, host: 01-master.lab.example } }
  - { host: 01-master, run: jps, expect: { lines: { some: [<pid> NameNode] } } }
  - { expect: { process: DataNode, host: 01-master } }
  - transcript: |
      root@01-master:~# hostname -s
      01-master
`;

const WRONG_HOSTS = `
name: the hosts file of Debian
start: configured
cluster:
  plugins: [zookeeper, hdfs-ha]
  hosts: [m1, m2]
  conf:
    core-site.xml: { fs.defaultFS: "hdfs://m1:9000" }
    /etc/hosts: |
      127.0.0.1 localhost
      127.0.1.1 m1.lab m1   # the installer of Debian writes this
      192.168.0.2 m1
      192.168.0.3 m2
timeline:
  - { host: m1, run: "hdfs namenode -format -nonInteractive 2>&1 | grep 'host ='", expect: { output: { contains: m1/127.0.1.1 } } }
  - { host: m1, run: hdfs --daemon start namenode }
  - { host: m1, run: nc -z m1 9000 }
  - { host: m1, run: nc -z 192.168.0.2 9000, exit: 1 }
  - { host: m2, run: nc -z 192.168.0.2 9000, exit: 1 }
  - { host: m2, run: "echo 192.168.0.2 m1 > /etc/hosts; nc -z m2 22", exit: 1 }
  - { host: m2, run: hdfs dfs -ls hdfs://m3:9000/, exit: 255, expect: { output: { contains: "java.net.UnknownHostException: m3" } } }
`;

const FOREIGN = `
name: a server of another host
start: configured
cluster: { plugins: [zookeeper, hdfs-ha], hosts: [m1, m2], conf: { core-site.xml: { fs.defaultFS: "hdfs://m2:9000" } } }
timeline:
  - { host: m1, run: hdfs namenode -format -nonInteractive }
  - { host: m1, run: hdfs --daemon start namenode, exit: any }
  - { wait: 2s }
  - { expect: { log: NameNode, host: m1, contains: "Problem binding to [m2:9000] java.net.BindException: Cannot assign requested address" } }
`;

describe('name resolution', () => {
  it('full names, short names, aliases, any letter case and leading digits all resolve', async () => {
    const { code, stdout } = await run({ 'names.yaml': NAMES });
    expect(code, stdout).toBe(0);
  });

  it("name resolution follows /etc/hosts, and a process can bind only its own host's addresses", async () => {
    const { code, stdout } = await run({ 'debian.yaml': WRONG_HOSTS, 'foreign.yaml': FOREIGN });
    expect(code, stdout).toBe(0);
  });

  it('an all-digit host name is rejected', async () => {
    const { code, stdout, stderr } = await validate({ 'cluster.yaml': 'hosts: ["12", m_2]\n' });
    expect(code).toBe(2);
    expect(stdout + stderr).toContain('cluster.yaml:1:9  `12` is not a valid name');
    expect(stdout + stderr).not.toContain('`m_2`');
  });
});
