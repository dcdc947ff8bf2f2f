name: "yarn-03: a NodeManager is decommissioned gracefully and taken back (gate: redundant)"
cluster: {"hosts":{"n1":{"roles":["NameNode","DataNode","QuorumPeerMain"]},"r1":{"roles":["ResourceManager"]},"r2":{"roles":["ResourceManager"]},"w1":{"roles":["NodeManager"]},"w2":{"roles":["NodeManager"]},"c1":{}},"conf":{"hdfs-site.xml":{"dfs.replication":1},"yarn-site.xml":{"yarn.resourcemanager.nodes.exclude-path":"/root/exclude"},"/root/exclude":"# none\n"}}
timeline:
  - {"host":"c1","run":"(yarn jar $HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-3.3.6-tests.jar sleep -m 2 -r 1 -mt 30000 -rt 1000 >/tmp/job.log 2>&1; echo $? >/tmp/job.status) &"}
  - {"expect":{"application":"Sleep job","is":"RUNNING"},"within":"1m"}
  - {"wait":"10s"}
  - {"host":["r1","r2"],"run":"echo w2 > /root/exclude"}
  - {"host":"c1","run":"yarn rmadmin -refreshNodes -g 90 -client"}
  - {"expect":{"role":"NodeManager","host":"w2","is":"gone"},"within":"30s"}
  - {"host":["r1","r2"],"run":"echo > /root/exclude"}
  - {"host":"c1","run":"yarn rmadmin -refreshNodes"}
  - {"host":"w2","run":"yarn --daemon start nodemanager"}
  - {"expect":{"cluster":"redundant"},"within":"90s"}
  - {"host":"c1","run":"cat /tmp/job.status 2>/dev/null","expect":"0","within":"150s"}
