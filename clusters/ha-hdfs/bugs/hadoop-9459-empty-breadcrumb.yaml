# yaml-language-server: $schema=../../../schemas/scenario.json
# HADOOP-9459, fixed in 2.1.0-beta: no NameNode could become active any more.
# - A controller started while its NameNode hung, and lost its session before the first health
#   check. Its elector rejoined the election without data for the breadcrumb.
# - It won when the active NameNode was restarted, and wrote an empty breadcrumb. At the next
#   failover the winner could not read it, released the lock, and retried forever.
# - Fix: an elector rejoins only if it has data to write.
name: a ZKFC that never saw its NameNode healthy does not write an empty breadcrumb
cluster: ../cluster.yaml
matrix: { behaviour: [fixed, old] }
let: { old: active NameNode, new: standby NameNode }
timeline:
  - { fault: hdfs-ha/behaviour, of: HADOOP-9459, is: "${{ matrix.behaviour }}" }
  - { fault: pause, process: NameNode, host: new, as: hang }
  - host: new
    run: |
      hdfs --daemon stop zkfc
      hdfs --daemon start zkfc
  - { wait: 2s }
  - { fault: expire-session } # the newest: that of the controller which has just started
  - { wait: 8s }
  - host: old
    run: |
      hdfs --daemon stop namenode
      hdfs --daemon start namenode
  - { wait: 3s }
  - { heal: hang }
  - expect:
      - { count: active NameNode, is: 1 }
      - { count: standby NameNode, is: 1 }
    within: 10s
  - let: { active: active NameNode, standby: standby NameNode }
  - { fault: kill, process: NameNode, host: active, as: death }
  - expect: { role: NameNode, host: standby, is: active }
    within: 1s..6s
    since: death
    as: failover
fails: { by: failover, when: { behaviour: old } }
