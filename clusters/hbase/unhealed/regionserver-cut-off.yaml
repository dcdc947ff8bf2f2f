# yaml-language-server: $schema=../../../schemas/scenario.json
# A partitioned RegionServer never learns that its session has expired. When a report fails, it looks up the
# master in ZooKeeper, and aborts after five attempts. It exits after five more attempts to delete its znode.
name: a RegionServer that stays partitioned aborts
tags: long
cluster:
  hosts:
    n1: { roles: [QuorumPeerMain, NameNode, DataNode, HMaster] }
    w1: { roles: [HRegionServer] }
  conf:
    hdfs-site.xml: { dfs.replication: 1 }
    hbase-site.xml: { zookeeper.session.timeout: 10000 }
timeline:
  - { fault: partition, between: [w1, rest] }
  - { wait: { event: hbase/aborted, host: w1 }, within: 90s }
  - { expect: { role: HRegionServer, host: w1, is: stopping } }
  - {
      expect: { log: HRegionServer, host: w1, contains: ZooKeeper getData failed after 4 attempts },
    }
  - { expect: { log: HRegionServer, host: w1, contains: ABORTING region server } }
  - { expect: { process: HRegionServer, host: w1, is: gone }, within: 90s }
