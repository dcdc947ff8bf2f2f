# yaml-language-server: $schema=../../schemas/scenario.json
# The active NameNode is terminated with SIGTERM or SIGKILL. Its controller notices at the next
# health check, and releases the lock by closing its session. The other controller acquires the
# lock, asks the old NameNode twice to step down, fences it, and makes its own NameNode active. No
# session has to expire.
name: the standby takes over when the active NameNode dies
cluster: ./cluster.yaml
matrix:
  hit: [stop, kill]
let: { old: active NameNode, new: standby NameNode }
workloads:
  writer: { workload: hdfs-ha/append, host: m3, path: /orders.log, every: 200ms }
timeline:
  - { wait: 3s }
  - { fault: "${{ matrix.hit }}", process: NameNode, host: old, as: death }
  - wait: { event: hadoop-common/lock-lost, host: old }
    within: 3s
    since: death
  - wait: { event: hadoop-common/fencing, host: new }
    within: 4s
    since: death
  - expect: { role: NameNode, host: new, is: active }
    within: 1s..6s
    since: death
    shows: [A27, A28, B38]
  - wait: 20s
eventually:
  - { measure: writer.lost, is: 0 }
  - { measure: writer.acknowledged, is: at least 50 }
  - { measure: writer.longest-gap, is: at most 15s }
  - { measure: hdfs-ha.without-active, is: 1s..6s }
