name: "zookeeper-03: reconfig removes the leader for a restart and adds it again (gate: led; a QuorumPeerMain is down)"
cluster: {"hosts":{"m1":{"roles":["QuorumPeerMain"]},"m2":{"roles":["QuorumPeerMain"]},"m3":{"roles":["QuorumPeerMain"]},"m4":{"roles":["QuorumPeerMain"]},"c1":{}},"conf":{"zoo.cfg":{"reconfigEnabled":true,"skipACL":"yes"}}}
let: {"boss":"leader QuorumPeerMain","first":"any follower QuorumPeerMain"}
workloads: {"users":{"workload":"zookeeper/counters","host":"c1","every":"500ms"}}
eventually: [{"measure":"users.lost","is":0},{"measure":"users.longest-outage","is":"at most 30s"}]
timeline:
  - {"expect":{"measure":"users.acknowledged","is":"at least 5"},"within":"1m"}
  - {"fault":"stop","process":"QuorumPeerMain","host":"first"}
  - {"wait":"10s"}
  - {"host":"boss","run":"zkCli.sh reconfig -remove $(hostname | tr -d m)"}
  - {"wait":"5s"}
  - {"host":"boss","run":"zkServer.sh restart"}
  - {"wait":"5s"}
  - {"host":"boss","run":"zkCli.sh reconfig -add \"server.$(hostname | tr -d m)=$(hostname):2888:3888;2181\""}
  - {"expect":{"cluster":"led"},"within":"90s"}
  - {"wait":"20s"}
