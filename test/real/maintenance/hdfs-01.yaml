name: "hdfs-01: a new property, NameNode restarts and a manual failover (gate: redundant)"
cluster: {"hosts":{"n1":{"roles":["NameNode","DFSZKFailoverController","JournalNode"]},"n2":{"roles":["NameNode","DFSZKFailoverController","JournalNode"]},"w1":{"roles":["DataNode","JournalNode"]},"w2":{"roles":["DataNode","QuorumPeerMain"]},"w3":{"roles":["DataNode"]},"c1":{}},"conf":{}}
let: {"old":"active NameNode","new":"standby NameNode"}
workloads: {"users":{"workload":"hdfs-ha/append","host":"c1","every":"1s"}}
eventually: [{"measure":"users.lost","is":0},{"measure":"users.longest-outage","is":"at most 30s"}]
timeline:
  - {"expect":{"measure":"users.acknowledged","is":"at least 5"},"within":"1m"}
  - {"configure":"hdfs-site.xml","host":["n1","n2"],"set":{"dfs.namenode.handler.count":20}}
  - {"fault":"restart","process":"NameNode","host":"new"}
  - {"expect":{"cluster":"redundant"},"within":"90s"}
  - {"host":"c1","run":"hdfs haadmin -failover ${{ old.id }} ${{ new.id }}"}
  - {"fault":"restart","process":"NameNode","host":"old"}
  - {"expect":{"cluster":"redundant"},"within":"90s"}
  - {"wait":"20s"}
