name: "yarn-04: a reboot of the workers (gate: sleep; a ResourceManager is down)"
cluster: {"hosts":{"n1":{"roles":["NameNode","DataNode","QuorumPeerMain"]},"r1":{"roles":["ResourceManager"]},"r2":{"roles":["ResourceManager"]},"w1":{"roles":["NodeManager"]},"w2":{"roles":["NodeManager"]},"c1":{}},"conf":{"hdfs-site.xml":{"dfs.replication":1}},"systemd":{}}
let: {"new":"standby ResourceManager"}
timeline:
  - {"host":"c1","run":"(yarn jar $HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-3.3.6-tests.jar sleep -m 2 -r 1 -mt 30000 -rt 1000 >/tmp/job.log 2>&1; echo $? >/tmp/job.status) &"}
  - {"expect":{"application":"Sleep job","is":"RUNNING"},"within":"1m"}
  - {"wait":"10s"}
  - {"fault":"stop","process":"ResourceManager","host":"new"}
  - {"wait":"10s"}
  - {"fault":"reboot","host":"w2","for":"20s","as":"boot-w2"}
  - {"wait":"boot-w2"}
  - {"wait":"5s"}
  - {"fault":"reboot","host":"w1","for":"20s","as":"boot-w1"}
  - {"wait":"boot-w1"}
  - {"wait":"5s"}
  - {"host":"c1","run":"cat /tmp/job.status 2>/dev/null","expect":"0","within":"150s"}
