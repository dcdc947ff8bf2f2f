# yaml-language-server: $schema=../../schemas/scenario.json
# Packets from the followers reach the leader, but not the reverse. TCP needs both directions: the
# followers miss the pings, and the leader misses the acknowledgements. The followers elect a new
# leader.
name: a leader that can receive but not send is replaced
cluster: ./cluster.yaml
let: { old: leader QuorumPeerMain, others: each follower QuorumPeerMain }
timeline:
  - { host: m1, run: zkCli.sh create /master before }
  - { fault: partition, from: old, to: rest, for: 40s, as: cut }
  - expect: { role: QuorumPeerMain, host: old, is: looking }
    within: 9s..13s
    since: cut
  - expect: { count: leader QuorumPeerMain, is: 1 }
    within: 3s
    note: the two that can talk to each other
  - { host: others, run: zkCli.sh set /master after }
  - expect: { count: leader QuorumPeerMain, is: 1 }
    for: 10s
    note: the old one hears what is going on but cannot take part, nor disturb
  - wait: cut
  - expect:
      - { role: QuorumPeerMain, host: old, is: follower }
      - { znode: /master, is: after, seen-from: old }
    within: 60s
    note: its packets were retransmitted ever more seldom; and it asks for votes ever more seldom
