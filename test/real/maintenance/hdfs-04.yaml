name: "hdfs-04: a reboot of both NameNode hosts (gate: serving)"
cluster: {"hosts":{"n1":{"roles":["NameNode","DFSZKFailoverController","JournalNode"]},"n2":{"roles":["NameNode","DFSZKFailoverController","JournalNode"]},"w1":{"roles":["DataNode","JournalNode"]},"w2":{"roles":["DataNode","QuorumPeerMain"]},"w3":{"roles":["DataNode"]},"c1":{}},"conf":{"hdfs-site.xml":{"dfs.ha.log-roll.period":20,"dfs.ha.tail-edits.period":10}},"systemd":{}}
let: {"old":"active NameNode","new":"standby NameNode"}
workloads: {"users":{"workload":"hdfs-ha/append","host":"c1","every":"1s"}}
eventually: [{"measure":"users.lost","is":0},{"measure":"users.longest-outage","is":"at most 30s"}]
timeline:
  - {"expect":{"measure":"users.acknowledged","is":"at least 5"},"within":"1m"}
  - {"fault":"reboot","host":"new","for":"20s","as":"boot-new"}
  - {"wait":"boot-new"}
  - {"expect":{"cluster":"serving"},"within":"90s"}
  - {"fault":"reboot","host":"old","for":"20s","as":"boot-old"}
  - {"wait":"boot-old"}
  - {"expect":{"cluster":"serving"},"within":"90s"}
  - {"wait":"20s"}
