# yaml-language-server: $schema=../../schemas/scenario.json
# The NameNode is down. HBase keeps working until it needs a file. When a RegionServer dies, the
# master cannot split its logs, and aborts; so does the next master.
name: HBase masters abort when they cannot split logs without HDFS
cluster: ./cluster.yaml
timeline:
  - { fault: kill, process: NameNode, host: m1 }
  - { wait: 5s }
  - expect:
      role: HMaster
      host: m1
      is: active
      without: { warning: check/false-later, because: the master lasts only until it needs a file }
  - { fault: kill, process: HRegionServer, host: m3 }
  - { wait: { event: hbase/aborted, host: m1 }, within: 60s }
  - { expect: { process: HMaster, host: m2, is: gone }, within: 60s }
