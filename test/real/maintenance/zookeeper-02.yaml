name: "zookeeper-02: a rolling reboot (gate: serving)"
cluster: {"hosts":{"m1":{"roles":["QuorumPeerMain"]},"m2":{"roles":["QuorumPeerMain"]},"m3":{"roles":["QuorumPeerMain"]},"c1":{}},"conf":{},"systemd":{}}
workloads: {"users":{"workload":"zookeeper/counters","host":"c1","every":"500ms"}}
eventually: [{"measure":"users.lost","is":0},{"measure":"users.longest-outage","is":"at most 30s"}]
timeline:
  - {"expect":{"measure":"users.acknowledged","is":"at least 5"},"within":"1m"}
  - {"fault":"reboot","host":"m1","for":"20s","as":"boot-m1"}
  - {"wait":"boot-m1"}
  - {"expect":{"cluster":"serving"},"within":"90s"}
  - {"fault":"reboot","host":"m3","for":"20s","as":"boot-m3"}
  - {"wait":"boot-m3"}
  - {"expect":{"cluster":"serving"},"within":"90s"}
  - {"fault":"reboot","host":"m2","for":"20s","as":"boot-m2"}
  - {"wait":"boot-m2"}
  - {"expect":{"cluster":"serving"},"within":"90s"}
  - {"wait":"20s"}
