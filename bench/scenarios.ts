/** The scenarios of the benchmark, as YAML. */

import { tunedName } from '../core/scenario/named-clusters.ts';

export function idleHour(): string {
  return `name: an idle hour
cluster: $CLUSTERS/zk-ensemble/cluster.yaml
start: running
timeline:
  - wait: 1h
`;
}

/** An ensemble with one voting server on each host. */
export function ensembleOf(count: number): string {
  const names = Array.from({ length: count }, (_, at) => `h${at + 1}`);
  const servers = names.map((name, at) => `      server.${at + 1}: ${name}:2888:3888\n`).join('');
  return `name: an ensemble of ${count}
cluster:
  name: many
  hosts: { ${names.map((name) => `${name}: {}`).join(', ')} }
  conf:
    zoo.cfg:
      dataDir: /data
${servers}start: configured
timeline:
  - { host: all, run: zkServer.sh start, at once: true }
  - { expect: { count: follower QuorumPeerMain, is: ${count - 1} }, within: 60s }
`;
}

/** A whole HDFS, whose active NameNode is killed. */
export function failover(): string {
  return `name: the active NameNode is killed
cluster: $CLUSTERS/ha-hdfs/cluster.yaml
start: running
let: { old: active NameNode, new: standby NameNode }
timeline:
  - { fault: kill, process: NameNode, host: old }
  - { expect: { role: NameNode, host: new, is: active }, within: 20s }
  - wait: 60s
`;
}

/** Three faults that overlap under two workloads, then healing and checks: three virtual minutes. */
export function storm(): string {
  return `name: a storm
cluster:
  extends: $CLUSTERS/ha-hdfs/cluster.yaml
  conf:
    hdfs-site.xml: { dfs.client.block.write.replace-datanode-on-failure.policy: NEVER }
start: running
workloads:
  writer: { workload: hdfs-ha/append, host: m3, every: 1s }
  names: { workload: hdfs-ha/names, host: m3, every: 1s }
timeline:
  - parallel:
      - { at: 10s, fault: power-off, host: m1, for: 40s }
      - { at: 20s, fault: delay, between: [m2, m3], by: 50ms, for: 30s }
      - { at: 35s, fault: pause, process: NameNode, host: m2, for: 15s }
  - { at: 55s, use: $CLUSTERS/ha-hdfs/steps/daemons-of-a-namenode-host.yaml, with: { host: m1 } }
  - expect: [{ count: active NameNode, is: 1 }, { count: standby NameNode, is: 1 }]
    within: 2m
  - wait: 60s
eventually:
  - { measure: writer.lost, is: 0 }
  - { measure: names.lost, is: 0 }
`;
}

export function largeFile(): string {
  return `name: a file of three blocks
cluster: $CLUSTERS/ha-hdfs/cluster.yaml
start: running
timeline:
  - { host: m1, run: dd if=/dev/zero of=/tmp/large bs=1M count=300 }
  - { host: m1, run: hdfs dfs -put /tmp/large /large }
`;
}

/** What Hadoop's own test cluster does in `MiniCluster.java`. */
export function miniCluster(): string {
  const files = Array.from({ length: 100 }, (_, at) => `/f${at + 1}`);
  return `name: a hundred files and a failover
cluster: $CLUSTERS/ha-hdfs/cluster.yaml
start: running
let: { old: active NameNode, new: standby NameNode }
timeline:
  - { host: m3, run: hdfs dfs -touchz ${files.join(' ')} }
  - { fault: kill, process: NameNode, host: old }
  - { expect: { role: NameNode, host: new, is: active }, within: 20s }
  - { host: m3, run: 'hdfs dfs -test -e /f100' }
`;
}

/** An HDFS cluster with `count` DataNodes, one per host. */
export function withDataNodes(count: number): string {
  const names = Array.from({ length: count }, (_, at) => `d${at + 1}`);
  return `name: ${count} DataNodes
cluster:
  name: many
  plugins: [zookeeper, journalnode, hdfs-ha]
  hosts: { ${['m1', 'm2', 'm3', ...names].map((name) => `${name}: {}`).join(', ')} }
  conf:
    workers: |
${names.map((name) => `      ${name}\n`).join('')}    zoo.cfg:
      dataDir: /data
      server.1: m1:2888:3888
      server.2: m2:2888:3888
      server.3: m3:2888:3888
    core-site.xml: { fs.defaultFS: hdfs://many, ha.zookeeper.quorum: 'm1:2181,m2:2181,m3:2181' }
    hdfs-site.xml:
      dfs.nameservices: many
      dfs.ha.namenodes.many: nn1,nn2
      dfs.namenode.rpc-address.many.nn1: m1:9000
      dfs.namenode.http-address.many.nn1: m1:50070
      dfs.namenode.rpc-address.many.nn2: m2:9000
      dfs.namenode.http-address.many.nn2: m2:50070
      dfs.namenode.shared.edits.dir: qjournal://m1:8485;m2:8485;m3:8485/many
      dfs.ha.automatic-failover.enabled: true
      dfs.client.failover.proxy.provider.many: >-
        org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider
      dfs.ha.fencing.methods: shell(/bin/true)
    hadoop-env.sh: |
      export HDFS_NAMENODE_USER=root
      export HDFS_DATANODE_USER=root
      export HDFS_ZKFC_USER=root
      export HDFS_JOURNALNODE_USER=root
start: running
timeline:
  - wait: 60s
`;
}

/** Half of the DataNodes lose power for sixteen virtual minutes, with or without checks that watch the recovery. */
export function rackLost(dataNodes: number, isWatched = true): string {
  const checks = `  - { expect: { datanode: b1, is: dead }, within: 20m }
  - { expect: { hdfs: /greeting, live-replicas: 3 }, within: 20m }`;
  return `name: a rack of ${dataNodes / 2} DataNodes is lost
cluster:
  hosts:
    "m[1:2]": { roles: [QuorumPeerMain, JournalNode, NameNode, DFSZKFailoverController], rack: /r0 }
    m3: { roles: [QuorumPeerMain, JournalNode], rack: /r0 }
    "a[1:${dataNodes / 2}]": { roles: [DataNode], rack: /r1 }
    "b[1:${dataNodes / 2}]": { roles: [DataNode], rack: /r2 }
    c1: { rack: /r0 }
timeline:
  - { host: c1, run: echo hello | hdfs dfs -put - /greeting }
  - { fault: power-off, host: rack /r2 }
${isWatched ? checks : '  - { wait: 15m }'}
`;
}

/** All systems on 60 workers in three racks, one of which has no power for five minutes while HBase takes writes. */
export function fullStackRackLost(): string {
  const rack = (letter: string, rack: number) =>
    `"worker-${letter}[01:20].prod.example.com": { roles: [DataNode, NodeManager, HRegionServer], rack: /r${rack} }`;
  return `name: one rack of three loses power under load
cluster:
  hosts:
    "master-[a:b].prod.example.com":
      roles: [QuorumPeerMain, JournalNode, NameNode, DFSZKFailoverController, ResourceManager, HMaster]
      rack: /r0
    master-c.prod.example.com: { roles: [QuorumPeerMain, JournalNode], rack: /r0 }
    ${rack('a', 1)}
    ${rack('b', 2)}
    ${rack('c', 3)}
    edge.prod.example.com: { rack: /r0 }
workloads:
  rows: { workload: hbase/rows, host: edge.prod.example.com }
timeline:
  - { wait: 1m }
  - { fault: power-off, host: rack /r2 }
  - { wait: 5m }
  - { heal: everything }
  - { expect: { cluster: whole }, within: 10m }
eventually: { measure: rows.lost, is: 0 }
`;
}

/** A client that appends as fast as HDFS lets it. */
export function appends(): string {
  return `name: one line after another
cluster: $CLUSTERS/ha-hdfs/cluster.yaml
start: running
workloads:
  writer: { workload: hdfs-ha/append, host: m3, path: /lines, every: 1ms }
timeline:
  - wait: 20s
`;
}

/** A named cluster, such as `hdfs-ha`, under one workload with its default options. */
export function busy(cluster: string, workload: string, minutes: number): string {
  return `name: quorate/${cluster} under its default workload
cluster: ${tunedName(`quorate/${cluster}`)}
workloads:
  users: { workload: ${cluster}/${workload}, host: c1 }
timeline:
  - wait: ${minutes}m
eventually: { measure: users.acknowledged, is: at least 1000 }
`;
}

/** A large HBase loses some of its RegionServers. In the end each region is open once. */
export function hbaseAtScale(servers: number, regions: number, dying: number): string {
  const names = Array.from({ length: servers }, (_, at) => `r${at + 1}`);
  const ensemble = ['z1', 'z2', 'z3', 'z4', 'z5'];
  return `name: ${servers} RegionServers with ${regions} regions
cluster:
  name: large
  plugins: [zookeeper, hdfs-ha, hbase]
  hosts:
${ensemble.map((name) => `    ${name}: { roles: [QuorumPeerMain] }\n`).join('')}    m1: { roles: [NameNode, DataNode, HMaster] }
    m2: { roles: [DataNode] }
${names.map((name) => `    ${name}: { roles: [HRegionServer] }\n`).join('')}  conf:
    workers: "m1\\nm2\\n"
    regionservers: "${names.map((name) => `${name}\\n`).join('')}"
    core-site.xml: { fs.defaultFS: "hdfs://m1:9000" }
    hdfs-site.xml: { dfs.replication: 1, dfs.namenode.name.dir: /nn, dfs.datanode.data.dir: /dn }
    hbase-site.xml:
      hbase.cluster.distributed: true
      hbase.rootdir: hdfs://m1:9000/hbase
      hbase.zookeeper.quorum: '${ensemble.join(',')}'
workloads:
  rows: { workload: hbase/rows, host: m2, regions: ${regions}, every: 1h }
timeline:
  - { wait: { event: hbase/table-state, table: rows, state: ENABLED }, within: 1h }
  - { fault: kill, process: HRegionServer, host: [${names.slice(0, dying).join(', ')}] }
  - { expect: { event: hbase/server-recovered, times: ${dying} }, within: 10m }
  - { expect: { regions: rows, open: ${regions} } }
`;
}

/** A whole HDFS with a client that appends a line every ten seconds. */
export function lightLoad(hours: number): string {
  return `name: ${hours} hours of HDFS under light load
cluster: { extends: $CLUSTERS/ha-hdfs/cluster.yaml, limits: { time: 30d } }
start: running
workloads:
  writer: { workload: hdfs-ha/append, host: m3, path: /lines, every: 10s }
timeline:
  - wait: ${hours}h
`;
}

/** In strict mode, the check of each round needs a replay from the start. */
export function faultRounds(rounds: number): string {
  return `cluster: quorate/zookeeper
timeline:
  - repeat: ${rounds}
    steps:
      - { fault: restart, process: any follower QuorumPeerMain }
      - { wait: 10s }
      - { expect: { count: leader QuorumPeerMain, is: 1 } }
`;
}
