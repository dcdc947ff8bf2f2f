name: "zookeeper-04: five servers become three by a rolling restart (gate: redundant)"
cluster: {"hosts":{"m1":{"roles":["QuorumPeerMain"]},"m2":{"roles":["QuorumPeerMain"]},"m3":{"roles":["QuorumPeerMain"]},"m4":{"roles":["QuorumPeerMain"]},"m5":{"roles":["QuorumPeerMain"]},"c1":{}},"conf":{}}
workloads: {"users":{"workload":"zookeeper/counters","host":"c1","every":"500ms"}}
eventually: [{"measure":"users.lost","is":0},{"measure":"users.longest-outage","is":"at most 30s"}]
timeline:
  - {"expect":{"measure":"users.acknowledged","is":"at least 5"},"within":"1m"}
  - {"host":"m2","run":"sed -i '/^server.[45]/d' /root/zookeeper-3.8.4/conf/zoo.cfg; zkServer.sh restart"}
  - {"expect":{"cluster":"redundant"},"within":"90s"}
  - {"host":"m3","run":"sed -i '/^server.[45]/d' /root/zookeeper-3.8.4/conf/zoo.cfg; zkServer.sh restart"}
  - {"expect":{"cluster":"redundant"},"within":"90s"}
  - {"host":"m1","run":"sed -i '/^server.[45]/d' /root/zookeeper-3.8.4/conf/zoo.cfg; zkServer.sh restart"}
  - {"expect":{"cluster":"redundant"},"within":"90s"}
  - {"host":"m4","run":"zkServer.sh stop"}
  - {"host":"m5","run":"zkServer.sh stop"}
  - {"wait":"20s"}
