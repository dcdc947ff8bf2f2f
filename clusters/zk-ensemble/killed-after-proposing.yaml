# yaml-language-server: $schema=../../schemas/scenario.json
# The leader is killed after it has created a proposal, and before it has sent it. The
# client gets "connection loss", which does not say whether the write was executed. Here it
# was not.
name: a write is lost when the leader is killed before sending the proposal
cluster: ./cluster.yaml
let: { old: leader QuorumPeerMain }
timeline:
  - fault: kill
    process: leader QuorumPeerMain
    after: { event: zookeeper/proposed, nth: 2 }
    as: strike
    note: the first proposal is the session of zkCli.sh, the second its write
  - host: m1
    run: zkCli.sh create /orders 1
    exit: 1
    expect: { stderr: { contains: KeeperErrorCode = ConnectionLoss for /orders } }
  - expect: { count: leader QuorumPeerMain, is: 1 }
    within: 2s
  - expect: { znode: /orders, exists: false }
  - { host: old, run: zkServer.sh start }
  - expect: { role: QuorumPeerMain, host: old, is: follower }
    within: 5s
  - expect: { znode: /orders, exists: false, seen-from: old }
    note: it was in nobody's log, not even in the old leader's
