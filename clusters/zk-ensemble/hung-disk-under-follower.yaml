# yaml-language-server: $schema=../../schemas/scenario.json
# A follower's disk hangs. A follower that does not acknowledge a proposal within syncLimit
# is disconnected, even if it answers pings. It cannot rejoin, because that also needs the
# disk.
name: a follower with a hung disk is dropped after syncLimit
cluster: ./cluster.yaml
let: { lead: leader QuorumPeerMain, slow: any follower QuorumPeerMain }
timeline:
  - { fault: disk, host: slow, is: hung, as: hang }
  - host: lead
    run: zkCli.sh create /orders 1
    as: write
    note: the leader and the other follower are a quorum
  - expect: { role: QuorumPeerMain, host: slow, is: looking }
    within: 9s..12s
    since: write
  - expect:
      log: QuorumPeerMain
      host: lead
      contains: Closing connection to peer due to transaction timeout.
  - expect: { role: QuorumPeerMain, host: slow, is: looking }
    for: 30s
  - heal: hang
  - expect: { znode: /orders, is: 1, seen-from: slow }
    within: 30s
