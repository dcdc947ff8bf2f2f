# yaml-language-server: $schema=../../schemas/scenario.json
# An operator requests a failover, as for maintenance. The target's controller asks the other controller
# to cede. That controller makes its NameNode step down and deletes the breadcrumb, so nothing is fenced.
name: a graceful failover needs no fencing
cluster: ./cluster.yaml
let: { old: active NameNode, new: standby NameNode }
workloads:
  writer: { workload: hdfs-ha/append, host: m3, path: /orders.log, every: 100ms }
timeline:
  - { wait: 2s }
  - host: m3
    run: hdfs haadmin -failover ${{ old.id }} ${{ new.id }}
    expect: Failover to NameNode at ${{ new.host }}/<ip>:9000 successful
    as: move
  - expect:
      - { role: NameNode, host: new, is: active }
      - { role: NameNode, host: old, is: standby }
  - { expect: { event: hadoop-common/fencing, times: 0 } }
  - { wait: 10s }
eventually:
  - { measure: writer.lost, is: 0 }
  - { measure: hdfs-ha.without-active, is: at most 3s }
