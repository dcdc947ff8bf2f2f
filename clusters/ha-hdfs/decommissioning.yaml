# yaml-language-server: $schema=../../schemas/scenario.json
# A live DataNode is decommissioned once its blocks have enough replicas elsewhere, and a dead one immediately.
name: decommissioning completes for live and dead DataNodes, but stalls when too few remain
cluster:
  plugins: [hadoop-common, hdfs-ha]
  hosts:
    m1: { roles: [NameNode] }
    "w[1:3]": { roles: [DataNode] }
  conf:
    core-site.xml: { fs.defaultFS: hdfs://m1:9000 }
    hdfs-site.xml:
      dfs.replication: 2
      dfs.hosts.exclude: /root/exclude
      dfs.heartbeat.interval: 1
      dfs.namenode.heartbeat.recheck-interval: 2000
      dfs.namenode.decommission.interval: 3
    /root/exclude: ""
timeline:
  - { host: w1, run: hdfs dfs -put /etc/hostname /two }
  - { host: w1, run: hdfs dfs -D dfs.replication=3 -put /etc/hostname /three }

  # /three cannot keep three replicas, but dfs.replication is enough.
  - { host: m1, run: echo w1 > /root/exclude; hdfs dfsadmin -refreshNodes }
  - { expect: { datanode: w1, is: decommissioned }, within: 40s }

  # When w1 returns to service, the extra copy of /two is deleted.
  - { host: m1, run: echo > /root/exclude; hdfs dfsadmin -refreshNodes }
  - expect: [{ hdfs: /three, live-replicas: 3 }, { hdfs: /two, live-replicas: 2 }]
    within: 30s

  # One DataNode cannot hold two replicas, so neither w1 nor w2 finishes, dead or alive.
  - { host: m1, run: echo w1 w2 > /root/exclude; hdfs dfsadmin -refreshNodes }
  - { wait: 15s }
  - { fault: kill, process: DataNode, host: w1 }
  - { expect: { datanode: w1, is: dead }, within: 40s }
  - { wait: 10s }
  - expect: [{ datanode: w1, is: decommissioning }, { datanode: w2, is: decommissioning }]
  - expect: { log: NameNode, host: m1, contains: is dead while in Decommission In Progress }

  # The log's advice: a node that is already dead when it is excluded does not wait.
  - { host: m1, run: echo > /root/exclude; hdfs dfsadmin -refreshNodes }
  - { host: m1, run: echo w1 > /root/exclude; hdfs dfsadmin -refreshNodes }
  - { expect: { datanode: w1, is: decommissioned }, within: 5s }
