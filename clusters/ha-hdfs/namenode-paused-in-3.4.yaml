# yaml-language-server: $schema=../../schemas/scenario.json
# Since Hadoop 3.4, ipc.client.rpc-timeout.ms is 120 s. A client whose call is stuck in a paused
# NameNode gives up after that time, and finds the new active one. Before 3.4 it waits until the old
# one resumes: try `--software hadoop=3.3.6`.
name: a Hadoop 3.4 client gives up on a paused NameNode after two minutes
tags: long
cluster: { extends: ./cluster.yaml, software: { hadoop: 3.4.2 } }
let: { old: active NameNode, new: standby NameNode }
workloads:
  writer: { workload: hdfs-ha/append, host: m3, path: /orders.log, every: 1s }
timeline:
  - { wait: 5s }
  - { fault: pause, process: NameNode, host: old, as: pause }
  - expect: { role: NameNode, host: new, is: active }
    within: 73s
    since: pause
  - { wait: 70s }
eventually:
  - { measure: writer.lost, is: 0 }
  - { measure: writer.longest-gap, is: 118s..126s }
