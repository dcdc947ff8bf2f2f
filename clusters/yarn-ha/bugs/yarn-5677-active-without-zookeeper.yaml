# yaml-language-server: $schema=../../../schemas/scenario.json
# YARN-5677, fixed in 2.8 and 3.0: two ResourceManagers were active.
# - The active ResourceManager's host could no longer reach any ZooKeeper server. Its session
#   expired, and the other ResourceManager took over.
# - The old one was never notified, and stayed active.
# - Fix: a ResourceManager steps down after it has been disconnected for a session timeout.
name: the active ResourceManager steps down when it loses ZooKeeper
cluster: ../yarn-only.yaml
matrix: { behaviour: [fixed, old] }
let: { old: active ResourceManager, new: standby ResourceManager }
timeline:
  - { fault: yarn-ha/behaviour, of: YARN-5677, is: "${{ matrix.behaviour }}" }
  - { fault: kill, process: QuorumPeerMain, host: old, as: lost }
  - { fault: partition, between: [old, rest], ports: [2181] }
  - expect: { role: ResourceManager, host: new, is: active }
    within: 25s
    since: lost
  - expect: { role: ResourceManager, host: old, is: standby }
    within: 18s
    since: lost
    as: stepped-down
    note: it hears of the loss after two thirds of the time-out at most, and then waits for it
fails: { by: stepped-down, when: { behaviour: old } }
without:
  - { invariant: yarn-ha/steps-down, because: the old behaviour breaks it }
