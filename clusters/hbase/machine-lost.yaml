# yaml-language-server: $schema=../../schemas/scenario.json
# A host loses power, taking down its RegionServer and its DataNode. HDFS keeps choosing that DataNode
# for new files, and by default each writer waits a minute or more for it, so regions are offline for
# five minutes and all writes stop for two. With these settings, regions are offline for 70 to 150 s:
# with only three DataNodes, HDFS still falls back on the stale one, but writers give up on it sooner.
name: regions recover after a RegionServer's host loses power
cluster:
  extends: ./cluster.yaml
  conf:
    hdfs-site.xml:
      { dfs.namenode.avoid.write.stale.datanode: true, dfs.client.socket-timeout: 10000 }
    hbase-site.xml: { dfs.client.socket-timeout: 10000 }
workloads:
  rows: { workload: hbase/rows, host: m2, regions: 3, every: 2s }
timeline:
  - { wait: 3s }
  - { fault: power-off, host: m3, as: outage }
  - { wait: { event: hbase/server-recovered }, within: 27s..3m, since: outage }
  - { wait: 5s }
eventually:
  - { measure: rows.lost, is: 0 }
