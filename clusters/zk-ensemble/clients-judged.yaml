# yaml-language-server: $schema=../../schemas/scenario.json
# Sessions read, write and watch at random while the leader dies and a follower is paused. The
# servers record the changes of each transaction, so invariants can check every response with its
# Stat, every watch event and every error.
name: clients get only correct responses while servers fail
cluster:
  extends: ./cluster.yaml
  hosts: { c1: {} }
  conf: { zoo.cfg: { extendedTypesEnabled: true, enforceQuota: true } }
workloads:
  clients: { workload: zookeeper/sessions, host: c1, every: 200ms }
timeline:
  - fault: tell-contents
    note: before the first transaction, or nothing is known of the tree
  - { wait: 3s }
  - let: { old: leader QuorumPeerMain }
  - { fault: kill, process: QuorumPeerMain, host: old }
  - expect: { count: leader QuorumPeerMain, is: 1 }
    within: 10s
  - { wait: 3s }
  - { host: old, run: zkServer.sh start }
  - expect: { count: follower QuorumPeerMain, is: 2 }
    within: 10s
  - { fault: pause, process: QuorumPeerMain, host: old, for: 5s, as: pause }
  - { wait: pause }
  - { wait: 3s }
eventually:
  - { measure: clients.acknowledged, is: at least 100 }
