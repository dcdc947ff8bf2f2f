name: "hdfs-03: a DataNode restarts in the maintenance state (gate: redundant)"
cluster: {"hosts":{"n1":{"roles":["NameNode","DFSZKFailoverController","JournalNode"]},"n2":{"roles":["NameNode","DFSZKFailoverController","JournalNode"]},"w1":{"roles":["DataNode","JournalNode"]},"w2":{"roles":["DataNode","QuorumPeerMain"]},"w3":{"roles":["DataNode"]},"c1":{}},"conf":{"hdfs-site.xml":{"dfs.replication":2,"dfs.namenode.decommission.interval":5,"dfs.hosts":"/root/hosts.json","dfs.namenode.hosts.provider.classname":"org.apache.hadoop.hdfs.server.blockmanagement.CombinedHostFileManager"},"/root/hosts.json":"[{ \"hostName\": \"w1\" }, { \"hostName\": \"w2\" }, { \"hostName\": \"w3\" }]\n"}}
workloads: {"users":{"workload":"hdfs-ha/append","host":"c1","every":"1s"}}
eventually: [{"measure":"users.lost","is":0},{"measure":"users.longest-outage","is":"at most 30s"}]
timeline:
  - {"expect":{"measure":"users.acknowledged","is":"at least 5"},"within":"1m"}
  - {"host":["n1","n2"],"run":"sed -i 's/\"w1\"/&, \"adminState\": \"IN_MAINTENANCE\"/' /root/hosts.json"}
  - {"host":"c1","run":"hdfs dfsadmin -refreshNodes"}
  - {"expect":{"datanode":"w1","is":"in-maintenance"},"within":"90s"}
  - {"fault":"restart","process":"DataNode","host":"w1"}
  - {"wait":"5s"}
  - {"host":["n1","n2"],"run":"sed -i 's/, \"adminState\": \"IN_MAINTENANCE\"//' /root/hosts.json"}
  - {"host":"c1","run":"hdfs dfsadmin -refreshNodes"}
  - {"expect":{"cluster":"redundant"},"within":"90s"}
  - {"wait":"20s"}
