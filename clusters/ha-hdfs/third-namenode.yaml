# yaml-language-server: $schema=../../schemas/scenario.json
# Hadoop 3 supports more than two NameNodes. One of three is active, and the other two watch the
# same lock; the first to create it wins. Two can fail. Only one standby uploads images to the
# active NameNode; the other's uploads are rejected.
name: HDFS with three NameNodes survives the loss of two
cluster: ./three-namenodes.yaml
workloads:
  writer: { workload: hdfs-ha/append, host: m1, path: /orders.log, every: 200ms }
timeline:
  - { expect: { count: standby NameNode, is: 2 } }
  - { let: { first: active NameNode } }
  - { wait: 2s }
  - { fault: kill, process: NameNode, host: first, as: one }
  - { expect: { count: active NameNode, is: 1 }, within: 1s..6s, since: one }
  - { let: { second: active NameNode, third: standby NameNode } }
  - { wait: 20s }
  - { fault: kill, process: NameNode, host: second, as: two }
  - { expect: { role: NameNode, host: third, is: active }, within: 1s..6s, since: two }
  - { host: m1, run: hdfs haadmin -getAllServiceState }
  - { wait: 30s }
eventually:
  - { measure: writer.lost, is: 0 }
