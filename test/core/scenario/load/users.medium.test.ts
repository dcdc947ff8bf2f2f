/** Service users beside root: daemons, files and commands belong to them. */

import { describe, expect, it } from 'vitest';
import { run } from './directory.ts';

const SERVICE_USERS = `
name: service users
cluster:
  plugins: [zookeeper, hdfs-ha]
  hosts: [m1, m2]
  conf:
    core-site.xml: { fs.defaultFS: "hdfs://m1:9000" }
    hdfs-site.xml: { dfs.namenode.name.dir: /data/nn }
    workers: "m2\\n"
    hadoop-env.sh: |
      export JAVA_HOME=/usr/java/latest
      export HDFS_NAMENODE_USER=hdfs
      export HDFS_DATANODE_USER="dn_user"
timeline:
  - { host: m1, run: "ps -ef | grep [N]ameNode", expect: { output: { contains: hdfs } } }
  - { host: m2, run: "ps -ef | grep [D]ataNode", expect: { output: { contains: dn_user } } }
  - { host: m1, run: "ls -ld /data/nn", expect: { output: { contains: "hdfs hdfs" } } }
  - { host: m1, run: sudo -u hdfs hdfs dfs -mkdir /user }
  - { host: m2, run: hdfs groups hdfs root, expect: "hdfs : hdfs hadoop\\nroot : root" }
  - { host: m1, run: "su - hdfs -c 'hdfs dfs -ls / | tail -n 1'", expect: { output: { contains: hdfs supergroup } } }
  - { host: m1, run: "su - yarn -c 'hdfs --daemon stop namenode'", exit: 1, expect: { output: { contains: "ERROR: namenode can only be executed by hdfs." } } }
  - { host: m1, run: "su - yarn -c 'echo x > /data/nn/x'", exit: 1, expect: { output: { contains: "/data/nn/x: Permission denied" } } }
  - { host: m1, run: "su - yarn -c 'pkill -f NameNode'", exit: 1 }
  - { host: m1, run: hdfs --daemon stop namenode }
  - { expect: { process: NameNode, host: m1, is: gone } }
  - { host: m1, run: "useradd -m bob && chown -R bob: /data/nn && chmod 750 /data/nn && stat=$(ls -ld /data/nn) && echo $stat", expect: { output: { contains: "drwxr-x--- 3 bob bob" } } }
  - { host: m1, run: "su - nobody_here -c id", exit: 1 }
  - { host: m1, run: "sudo -u bob ssh m2 id", exit: 255, expect: { output: { contains: Permission denied } } }
  - { host: m1, run: "su hdfs -c 'ssh m2 whoami'", expect: hdfs }
`;

const WORKLOADS = `
name: root is no superuser of HDFS
cluster:
  plugins: [zookeeper, hdfs-ha, yarn-ha, hbase]
  hosts: { m1: { roles: [HMaster] }, m2: {} }
  conf:
    zoo.cfg: { server.1: "m1:2888:3888" }
    core-site.xml: { fs.defaultFS: "hdfs://m1:9000" }
    hdfs-site.xml: { dfs.replication: 1 }
    yarn-site.xml:
      yarn.resourcemanager.hostname: m1
      yarn.nodemanager.aux-services: mapreduce_shuffle
    hbase-site.xml:
      hbase.rootdir: hdfs://m1:9000/hbase
      hbase.cluster.distributed: true
      hbase.zookeeper.quorum: m1
    workers: "m2\\n"
    regionservers: "m2\\n"
    hadoop-env.sh: |
      export HDFS_NAMENODE_USER=hdfs HDFS_DATANODE_USER=hdfs
workloads:
  lines: { workload: hdfs-ha/append, host: m1, every: 2s }
  names: { workload: hdfs-ha/names, host: m1, every: 2s }
  rows: { workload: hbase/rows, host: m1, regions: 1, every: 2s }
  jobs: { workload: yarn-ha/jobs, host: m1 }
timeline:
  - { wait: 15s }
eventually:
  - { measure: lines.acknowledged, is: at least 1 }
  - { measure: names.acknowledged, is: at least 1 }
  - { measure: rows.acknowledged, is: at least 1 }
  - { measure: jobs.acknowledged, is: at least 1 }
`;

describe('service users', () => {
  it('service users run the daemons that hadoop-env.sh assigns to them, and own their files', async () => {
    const { code, stdout } = await run({ 'users.yaml': SERVICE_USERS });
    expect(code, stdout).toBe(0);
  });

  it('a service user owns HDFS, and workloads can still write to it', async () => {
    const { code, stdout } = await run({ 'workloads.yaml': WORKLOADS });
    expect(code, stdout).toBe(0);
  });
});
