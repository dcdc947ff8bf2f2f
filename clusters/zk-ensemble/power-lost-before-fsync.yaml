# yaml-language-server: $schema=../../schemas/scenario.json
# Like killed-before-fsync.yaml, but the leader's host loses power during the fsync. The write
# may be lost or torn on its disk, but the followers have it. The old leader gets it back from
# them.
name: a leader that loses power before fsync recovers the write from its followers
cluster: ./cluster.yaml
let: { old: leader QuorumPeerMain }
timeline:
  - fault: power-off
    host: old
    before: { call: fsync, nth: 2 }
    as: outage
  - host: m1
    run: zkCli.sh create /orders 1
    exit: 1
    expect: { stderr: { contains: KeeperErrorCode = ConnectionLoss for /orders }, took: 8s..13s }
    note: silence again, so m1 gives its leader up, and its clients, after syncLimit
  - expect: { count: leader QuorumPeerMain, is: 1 }
    within: 15s
  - expect: { znode: /orders, is: 1 }
    within: 1s
  - heal: outage
  - { host: old, run: zkServer.sh start }
  - expect:
      - { role: QuorumPeerMain, host: old, is: follower }
      - { znode: /orders, is: 1, seen-from: old }
    within: 5s
