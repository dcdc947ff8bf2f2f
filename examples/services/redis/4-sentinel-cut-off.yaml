name: one Sentinel that is cut off causes no failover
cluster: ./cluster.yaml
start: monitored
timeline:
  - { fault: partition, between: [r3, rest] }
  - { expect: { log: Sentinel, host: r3, contains: +sdown master }, within: 20s }
  - { expect: [{ role: Redis, host: r1, is: master }, { count: master Redis, is: 1 }], for: 6s }
