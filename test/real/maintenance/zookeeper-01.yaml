name: "zookeeper-01: a new tickTime and a rolling restart (gate: whole)"
cluster: {"hosts":{"m1":{"roles":["QuorumPeerMain"]},"m2":{"roles":["QuorumPeerMain"]},"m3":{"roles":["QuorumPeerMain"]},"c1":{}},"conf":{}}
workloads: {"users":{"workload":"zookeeper/counters","host":"c1","every":"500ms"}}
eventually: [{"measure":"users.lost","is":0},{"measure":"users.longest-outage","is":"at most 30s"}]
timeline:
  - {"expect":{"measure":"users.acknowledged","is":"at least 5"},"within":"1m"}
  - {"configure":"zoo.cfg","host":"each member of QuorumPeerMain","set":{"tickTime":3000}}
  - {"host":"m1","run":"zkServer.sh restart"}
  - {"expect":{"cluster":"whole"},"within":"90s"}
  - {"host":"m2","run":"zkServer.sh restart"}
  - {"expect":{"cluster":"whole"},"within":"90s"}
  - {"host":"m3","run":"zkServer.sh restart"}
  - {"expect":{"cluster":"whole"},"within":"90s"}
  - {"wait":"20s"}
