# yaml-language-server: $schema=../../schemas/scenario.json
# The wall clock is set back an hour on the active NameNode's host, and forward a day on
# the other. Elections, sessions, health checks and timeouts use the monotonic clock, so
# they are unaffected. Only file timestamps change, because the active NameNode assigns
# them.
name: clock skew between the NameNode hosts affects only file timestamps
cluster: ./cluster.yaml
let: { old: active NameNode, new: standby NameNode }
workloads:
  writer: { workload: hdfs-ha/append, host: m3, path: /orders.log, every: 1s }
timeline:
  - { fault: clock, host: old, behind: 1h }
  - { fault: clock, host: new, offset: 1d }
  - { expect: { role: NameNode, host: old, is: active }, for: 20s }
  - { fault: kill, process: NameNode, host: old, as: death }
  - expect: { role: NameNode, host: new, is: active }
    within: 1s..6s
    since: death
  - { host: m3, run: hdfs dfs -touchz /tomorrow }
  - host: m3
    run: hdfs dfs -ls /tomorrow
    expect: -rw-r--r--   3 root supergroup          0 2025-01-02 <...> /tomorrow
  - { host: old, run: hdfs --daemon start namenode }
  - expect: { role: NameNode, host: old, is: standby }
    within: 15s
eventually:
  - { measure: writer.lost, is: 0 }
  - { measure: hdfs-ha.without-active, is: 1s..6s }
