# yaml-language-server: $schema=../../schemas/scenario.json
# The leader has a write only on its own disk, because it was partitioned just before. Then it is
# killed. The others elect a new leader and continue without the write. When the old leader is back,
# it must truncate the write from its log (TRUNC).
name: a write that only the dead leader synced is discarded
cluster: ./cluster.yaml
let: { old: leader QuorumPeerMain }
timeline:
  - host: old
    run: (sleep 3; echo create /orders 1; sleep 60) | zkCli.sh -server localhost:2181 > client.txt 2>&1 &
  - wait: { event: zookeeper/session-opened }
    within: 3s
  - fault: kill
    process: leader QuorumPeerMain
    after: { call: fsync }
    as: strike
  - { fault: partition, between: [old, rest], as: cut }
  - expect: { process: QuorumPeerMain, host: old, is: gone }
    within: 5s
  - expect: { count: leader QuorumPeerMain, except: old, is: 1 }
    within: 9s..13s
    since: cut
  - heal: cut
  - { host: old, run: zkServer.sh start }
  - expect: { role: QuorumPeerMain, host: old, is: follower }
    within: 5s
  - expect: { event: zookeeper/truncated, host: old, times: 1 }
  - expect: { znode: /orders, exists: false, seen-from: old }
