name: "hbase-01: a new property and a restart of masters and RegionServers (gate: serving; a HMaster is down)"
cluster: {"hosts":{"n1":{"roles":["NameNode","QuorumPeerMain","HMaster"]},"n2":{"roles":["HMaster"]},"w1":{"roles":["DataNode","HRegionServer"]},"w2":{"roles":["DataNode","HRegionServer"]},"c1":{}},"conf":{"hdfs-site.xml":{"dfs.replication":2}}}
let: {"old":"active HMaster","new":"backup HMaster"}
workloads: {"users":{"workload":"hbase/rows","host":"c1","every":"1s","regions":4}}
eventually: [{"measure":"users.lost","is":0},{"measure":"users.longest-outage","is":"at most 30s"}]
timeline:
  - {"expect":{"measure":"users.acknowledged","is":"at least 5"},"within":"1m"}
  - {"fault":"stop","process":"HMaster","host":"new"}
  - {"wait":"10s"}
  - {"configure":"hbase-site.xml","host":"all","set":{"hbase.regionserver.handler.count":20}}
  - {"fault":"restart","process":"HRegionServer","host":"w1"}
  - {"expect":{"cluster":"serving"},"within":"90s"}
  - {"fault":"restart","process":"HMaster","host":"old"}
  - {"expect":{"cluster":"serving"},"within":"90s"}
  - {"fault":"restart","process":"HRegionServer","host":"w2"}
  - {"expect":{"cluster":"serving"},"within":"90s"}
  - {"wait":"20s"}
