name: "hdfs-02: a DataNode is decommissioned, restarted and taken back (gate: sleep)"
cluster: {"hosts":{"n1":{"roles":["NameNode","DFSZKFailoverController","JournalNode"]},"n2":{"roles":["NameNode","DFSZKFailoverController","JournalNode"]},"w1":{"roles":["DataNode","JournalNode"]},"w2":{"roles":["DataNode","QuorumPeerMain"]},"w3":{"roles":["DataNode"]},"c1":{}},"conf":{"hdfs-site.xml":{"dfs.replication":2,"dfs.hosts.exclude":"/root/exclude","dfs.namenode.decommission.interval":5},"/root/exclude":""}}
workloads: {"users":{"workload":"hdfs-ha/append","host":"c1","every":"1s"}}
eventually: [{"measure":"users.lost","is":0},{"measure":"users.longest-outage","is":"at most 30s"}]
timeline:
  - {"expect":{"measure":"users.acknowledged","is":"at least 5"},"within":"1m"}
  - {"host":["n1","n2"],"run":"echo w1 > /root/exclude"}
  - {"host":"c1","run":"hdfs dfsadmin -refreshNodes"}
  - {"expect":{"datanode":"w1","is":"decommissioned"},"within":"90s"}
  - {"fault":"restart","process":"DataNode","host":"w1"}
  - {"wait":"5s"}
  - {"host":["n1","n2"],"run":"echo > /root/exclude"}
  - {"host":"c1","run":"hdfs dfsadmin -refreshNodes"}
  - {"wait":"5s"}
  - {"wait":"20s"}
