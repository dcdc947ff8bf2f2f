# yaml-language-server: $schema=../../schemas/scenario.json
# Port 3888 is blocked everywhere. A running ensemble does not notice, because only elections use
# this port. When the leader dies, the other two servers cannot elect a new one, although they can
# reach each other on all other ports.
name: a blocked election port goes unnoticed until the leader dies
cluster: ./cluster.yaml
let: { old: leader QuorumPeerMain }
timeline:
  - { fault: partition, between: [m1, m2, m3], ports: [3888], as: cut }
  - expect:
      - { count: leader QuorumPeerMain, is: 1 }
      - { count: follower QuorumPeerMain, is: 2 }
    for: 1m
  - { host: old, run: zkCli.sh create /all-is-well 1 }
  - { fault: kill, process: QuorumPeerMain, host: old, as: kill }
  - expect: { count: looking QuorumPeerMain, is: 2 }
    within: 1s
  - expect: { count: leader QuorumPeerMain, is: 0 }
    for: 30s
  - { heal: cut }
  - expect:
      - { count: leader QuorumPeerMain, is: 1 }
      - { count: follower QuorumPeerMain, is: 1 }
    within: 1m
    note: votes wait for the next retransmission, and for the next notification (up to 60 s)
  - expect: { znode: /all-is-well, exists: true }
