# yaml-language-server: $schema=../../schemas/scenario.json
# The active NameNode restarts before the next health check, which runs every 30 s here. It comes up
# as a standby, while its controller holds the lock and sees a healthy NameNode, so both would stay
# in standby. The controller therefore also compares the HA state. On the second mismatch it
# releases the lock, and the other NameNode takes over.
name: the ZKFC detects a NameNode that restarts between two health checks
cluster:
  extends: ./cluster.yaml
  conf: { core-site.xml: { ha.health-monitor.check-interval.ms: 30000 } }
let: { old: active NameNode, new: standby NameNode }
workloads:
  writer: { workload: hdfs-ha/append, host: m3, path: /orders.log, every: 500ms }
timeline:
  - { expect: { measure: writer.acknowledged, is: at least 1 }, within: 5s }
  - { fault: kill, process: NameNode, host: old, as: death }
  - { host: old, run: hdfs --daemon start namenode }
  - expect: { count: standby NameNode, is: 2 }
    within: 10s
  - expect: { role: NameNode, host: new, is: active }
    within: 31s..63s
    since: death
  - expect:
      - log: DFSZKFailoverController
        host: old
        contains: has changed the serviceState to standby. Expected was active. Quitting election marking fencing necessary.
      - { role: NameNode, host: old, is: standby }
  - { wait: 5s }
eventually:
  - { measure: writer.lost, is: 0 }
