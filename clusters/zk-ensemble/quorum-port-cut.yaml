# yaml-language-server: $schema=../../schemas/scenario.json
# A firewall blocks port 2888 of one follower, which followers use to talk to the leader. The
# follower can still vote on port 3888, so it knows the leader and keeps trying to connect. The
# others are not affected.
name: a follower with a blocked quorum port cannot join, and does not affect the others
cluster: ./cluster.yaml
let: { lead: leader QuorumPeerMain, cut-off: any follower QuorumPeerMain }
timeline:
  - { fault: partition, between: [cut-off, lead], ports: [2888], for: 60s, as: cut }
  - expect: { role: QuorumPeerMain, host: cut-off, is: looking }
    within: 9s..12s
    since: cut
  - name: while it tries
    never: { event: zookeeper/stepped-down, host: lead }
    steps:
      - { host: lead, run: zkCli.sh create /undisturbed 1 }
      - host: cut-off
        run: zkServer.sh status
        exit: 1
        expect: { output: { contains: Error contacting service. It is probably not running. } }
        note: without a leader it serves nobody, not even reads
      - expect: { event: zookeeper/following, host: cut-off, since: cut, times: at least 2 }
        within: 50s
        note: it was told on 3888 who leads
      - wait: cut
  - expect:
      - { role: QuorumPeerMain, host: cut-off, is: follower }
      - { znode: /undisturbed, exists: true, seen-from: cut-off }
    within: 30s
