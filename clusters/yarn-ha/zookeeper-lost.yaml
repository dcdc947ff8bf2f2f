# yaml-language-server: $schema=../../schemas/scenario.json
# Without a quorum no ResourceManager can hold the lock, and the active one steps down after the
# session timeout. Sessions do not expire while ZooKeeper has no leader, so the same ResourceManager
# becomes active again afterwards.
name: no ResourceManager is active while ZooKeeper has no quorum
cluster: ./yarn-only.yaml
let: { lead: active ResourceManager }
timeline:
  - { fault: kill, process: QuorumPeerMain, host: [m2, m3], as: outage }
  - expect: { count: active ResourceManager, is: 0 }
    within: 9s..18s
    since: outage
  - { expect: { count: active ResourceManager, is: 0 }, for: 30s }
  - { host: [m2, m3], run: zkServer.sh start }
  - expect: { role: ResourceManager, host: lead, is: active }
    within: 20s
