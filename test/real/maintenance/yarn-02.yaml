name: "yarn-02: a rolling restart of the NodeManagers (gate: redundant)"
cluster: {"hosts":{"n1":{"roles":["NameNode","DataNode","QuorumPeerMain"]},"r1":{"roles":["ResourceManager"]},"r2":{"roles":["ResourceManager"]},"w1":{"roles":["NodeManager"]},"w2":{"roles":["NodeManager"]},"c1":{}},"conf":{"hdfs-site.xml":{"dfs.replication":1},"yarn-site.xml":{"yarn.nodemanager.address":"0.0.0.0:8041","yarn.nodemanager.recovery.enabled":false,"yarn.nodemanager.recovery.supervised":false}}}
timeline:
  - {"host":"c1","run":"(yarn jar $HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-3.3.6-tests.jar sleep -m 2 -r 1 -mt 30000 -rt 1000 >/tmp/job.log 2>&1; echo $? >/tmp/job.status) &"}
  - {"expect":{"application":"Sleep job","is":"RUNNING"},"within":"1m"}
  - {"wait":"10s"}
  - {"fault":"restart","process":"NodeManager","host":"w1"}
  - {"expect":{"cluster":"redundant","except":["/"]},"within":"90s"}
  - {"fault":"restart","process":"NodeManager","host":"w2"}
  - {"expect":{"cluster":"redundant","except":["/"]},"within":"90s"}
  - {"host":"c1","run":"cat /tmp/job.status 2>/dev/null","expect":"0","within":"150s"}
