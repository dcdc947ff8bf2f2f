# yaml-language-server: $schema=../../schemas/scenario.json
# A leader that goes on after a pause believes for a while that it leads, and answers `sync` without
# asking a majority. A client of it then reads old data, although it has synced. The workload must
# not take that for a loss.
name: old data from a deposed leader is no loss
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
