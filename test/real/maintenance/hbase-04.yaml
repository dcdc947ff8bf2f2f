name: "hbase-04: a reboot of the workers (gate: redundant)"
cluster: {"hosts":{"n1":{"roles":["NameNode","QuorumPeerMain","HMaster"]},"n2":{"roles":["HMaster"]},"w1":{"roles":["DataNode","HRegionServer"]},"w2":{"roles":["DataNode","HRegionServer"]},"c1":{}},"conf":{"hdfs-site.xml":{"dfs.replication":2}},"systemd":{}}
workloads: {"users":{"workload":"hbase/rows","host":"c1","every":"1s","regions":4}}
eventually: [{"measure":"users.lost","is":0},{"measure":"users.longest-outage","is":"at most 30s"}]
timeline:
  - {"expect":{"measure":"users.acknowledged","is":"at least 5"},"within":"1m"}
  - {"fault":"reboot","host":"w2","for":"20s","as":"boot-w2"}
  - {"wait":"boot-w2"}
  - {"expect":{"cluster":"redundant"},"within":"90s"}
  - {"fault":"reboot","host":"w1","for":"20s","as":"boot-w1"}
  - {"wait":"boot-w1"}
  - {"expect":{"cluster":"redundant"},"within":"90s"}
  - {"wait":"20s"}
