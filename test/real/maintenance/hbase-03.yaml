name: "hbase-03: regions move away for a restart and come back (gate: serving)"
cluster: {"hosts":{"n1":{"roles":["NameNode","QuorumPeerMain","HMaster"]},"n2":{"roles":["HMaster"]},"w1":{"roles":["DataNode","HRegionServer"]},"w2":{"roles":["DataNode","HRegionServer"]},"c1":{}},"conf":{"hdfs-site.xml":{"dfs.replication":2}}}
workloads: {"users":{"workload":"hbase/rows","host":"c1","every":"1s","regions":4}}
eventually: [{"measure":"users.lost","is":0},{"measure":"users.longest-outage","is":"at most 30s"}]
timeline:
  - {"expect":{"measure":"users.acknowledged","is":"at least 5"},"within":"1m"}
  - {"host":"n1","run":"graceful_stop.sh --restart --reload w1"}
  - {"expect":{"cluster":"serving"},"within":"90s"}
  - {"wait":"20s"}
