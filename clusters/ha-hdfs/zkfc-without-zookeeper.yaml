# yaml-language-server: $schema=../../schemas/scenario.json
# Only the ZooKeeper ports are blocked, between the active NameNode's host and the others. The
# ZooKeeper server on that host has no quorum, so the controller there cannot use ZooKeeper. Its
# session expires 6 to 12 s later, and the other controller asks the NameNode to step down. It does.
# Nothing is fenced.
name: the active NameNode steps down when its ZKFC is partitioned from ZooKeeper
cluster: ./cluster.yaml
workloads:
  writer: { workload: hdfs-ha/append, host: m3, path: /orders.log, every: 500ms }
timeline:
  - use: ./steps/namenode-leads-without-zookeeper.yaml
  - let: { old: active NameNode, new: standby NameNode }
  - { fault: partition, between: [old, rest], ports: [2181, 2888, 3888], as: cut }
  - expect: { role: NameNode, host: new, is: active }
    within: 6s..14s
    since: cut
    shows: [A26, B32]
  - expect:
      - { role: NameNode, host: old, is: standby }
      - { event: hadoop-common/fencing, method: { not: graceful }, times: 0 }
  - heal: cut
  - expect: { role: DFSZKFailoverController, host: old, is: standby }
    within: 15s
  - expect: { role: NameNode, host: new, is: active }
    for: 10s
eventually:
  - { measure: writer.lost, is: 0 }
  - { measure: writer.longest-gap, is: at most 6s } # the client's own pauses, up to 1.5 s and 3 s
  - { measure: hdfs-ha.without-active, is: at most 1s }
