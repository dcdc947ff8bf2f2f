# yaml-language-server: $schema=../../schemas/scenario.json
# A leader that resumes after a pause still acts as the leader for a while, and answers `sync`
# without consulting a quorum. Its clients then read stale data even after a sync. The workload must
# not mistake that for data loss.
name: a stale read from a deposed leader is not reported as data loss
cluster: ./cluster.yaml
seed: 5
workloads:
  counters: { workload: zookeeper/counters, host: m1, every: 1s, timeout: 10s }
timeline:
  - { wait: 2s }
  - { fault: pause, process: leader QuorumPeerMain, for: 13s }
  - { wait: 13s }
eventually:
  - { measure: counters.lost, is: 0 }
