# yaml-language-server: $schema=../../schemas/scenario.json
# The leader is killed after it has sent a proposal to the followers, and before its own log is
# synced. The client gets "connection loss", as in killed-after-proposing.yaml. But both followers
# have the write, so the new leader has it too: it was executed. A client that repeats a write must
# expect this.
name: a write survives when the leader is killed before its own fsync
cluster: ./cluster.yaml
let: { old: leader QuorumPeerMain }
timeline:
  - fault: kill
    process: leader QuorumPeerMain
    before: { call: fsync, nth: 2 }
    note: the first is for the session of zkCli.sh, the second for its write
  - host: m1
    run: zkCli.sh create /orders 1
    exit: 1
    expect: { stderr: { contains: KeeperErrorCode = ConnectionLoss for /orders } }
  - expect: { count: leader QuorumPeerMain, is: 1 }
    within: 2s
  - expect: { znode: /orders, is: 1 }
    note: both followers had it
  - host: m1
    run: zkCli.sh create /orders 1
    exit: 1
    expect: { stderr: { contains: "Node already exists: /orders" } }
  - { host: old, run: zkServer.sh start }
  - expect: { znode: /orders, is: 1, seen-from: old }
    within: 5s
