# yaml-language-server: $schema=../../schemas/scenario.json
# A server promises an epoch by writing a small file and renaming it over the old one. It is killed
# before the rename, while it joins a new leader. The old promise is still valid, so it restarts and
# rejoins.
name: a follower rejoins after being killed while accepting a new epoch
cluster: ./cluster.yaml
let: { old: leader QuorumPeerMain, one: any follower QuorumPeerMain }
timeline:
  - { host: one, run: zkCli.sh create /orders 1 }
  - fault: kill
    process: QuorumPeerMain
    host: one
    before: { call: rename }
    note: the next rename of this server is acceptedEpoch, for the next leader
  - { fault: kill, process: leader QuorumPeerMain, as: kill }
  - expect: { process: QuorumPeerMain, host: one, is: gone }
    within: 2s
    since: kill
  - { host: one, run: cat /root/zookeeper-3.8.4/data/version-2/acceptedEpoch, expect: "1" }
  - { host: one, run: zkServer.sh start }
  - expect: { count: leader QuorumPeerMain, is: 1 }
    within: 10s
    since: kill
  - { host: one, run: cat /root/zookeeper-3.8.4/data/version-2/acceptedEpoch, expect: "<2|3>" }
  - { host: old, run: zkServer.sh start }
  - expect: { znode: /orders, is: 1, seen-from: old }
    within: 5s
