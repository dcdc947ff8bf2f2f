# yaml-language-server: $schema=../../schemas/scenario.json
# Clients increment counters by compare-and-set while the leader is killed and the next one is
# partitioned. If a connection breaks during a write, the client does not know whether the write was
# executed. It must neither repeat it nor count it. At the end, all acknowledged increments must be
# present.
name: counters lose no increments when one leader dies and the next is partitioned
cluster: { extends: ./cluster.yaml, hosts: { c1: {}, c2: {} } }
workloads:
  counting: { workload: zookeeper/counters, host: [c1, c2], every: 200ms }
timeline:
  - { wait: 5s }
  - let: { old: leader QuorumPeerMain }
  - { fault: kill, process: QuorumPeerMain, host: old, as: death }
  - expect: { count: leader QuorumPeerMain, is: 1 }
    within: 10s
  - { wait: 5s }
  - { host: old, run: zkServer.sh start }
  - expect: { count: follower QuorumPeerMain, is: 2 }
    within: 10s
  - let: { next: leader QuorumPeerMain }
  - { fault: partition, between: [next, rest], for: 30s, as: cut }
  - { wait: cut }
  - wait: 20s
    note: all are back, and what was in doubt can be settled
eventually:
  - { measure: counting.lost, is: 0 }
  - { measure: counting.unexplained, is: 0 }
  - { measure: counting.acknowledged, is: at least 1000 }
  - { measure: counting.longest-gap, is: at most 15s }
  - { measure: counting.p50, is: at most 50ms, outside: cut }
  - { measure: zookeeper.without-leader, is: 100ms..15s }
