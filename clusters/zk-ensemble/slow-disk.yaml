# yaml-language-server: $schema=../../schemas/scenario.json
# A disk is a thousand times slower: an fsync takes two to three seconds. On one server this has no
# effect, because a commit needs the two fastest servers. On two servers it slows down every write.
name: a quorum masks one slow disk, but not two
cluster: ./cluster.yaml
let: { lead: leader QuorumPeerMain, slow: any follower QuorumPeerMain }
timeline:
  - { fault: disk, host: slow, is: slow, factor: 1000, as: first }
  - host: lead
    run: zkCli.sh create /fast 1
    expect: { took: at most 1s }
  - { fault: disk, host: lead, is: slow, factor: 1000, as: second }
  - host: lead
    run: zkCli.sh create /slow 1
    expect: { took: 4s..12s }
    note: two transactions, the session and the znode, and two disks to wait for
  - expect: { role: QuorumPeerMain, host: lead, is: leader }
  - { heal: first }
  - { heal: second }
  - wait: 15s
    note: what has queued up on the disks is written
  - host: lead
    run: zkCli.sh create /fast-again 1
    expect: { took: at most 1s }
never: { event: zookeeper/stepped-down }
