# yaml-language-server: $schema=../../schemas/scenario.json
# The host of a paused NameNode still accepts connections. The other NameNode takes over, but a
# client that has called the paused one waits forever, because `ipc.client.rpc-timeout.ms` is 0.
name: a client keeps waiting for a paused NameNode after the failover
matrix: { timeout: [0, 20000] }
cluster:
  extends: ../ha-hdfs/cluster.yaml
  conf:
    core-site.xml:
      ipc.client.rpc-timeout.ms: ${{ matrix.timeout }}
      ha.health-monitor.rpc-timeout.ms: 5000 # for a shorter scenario
let: { old: active NameNode, new: standby NameNode }
workloads:
  writer: { workload: hdfs-ha/append, host: m3, every: 5s }
timeline:
  - { expect: { measure: writer.acknowledged, is: at least 1 }, within: 30s }
  - { fault: pause, process: NameNode, host: old, as: pause }
  - { expect: { role: NameNode, host: new, is: active }, within: 40s }
  - { expect: { measure: writer.unserved, since: pause, is: 0 }, within: 70s, as: served }
  - { heal: pause }
fails: { by: served, when: { timeout: 0 } }
