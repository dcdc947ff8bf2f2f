# yaml-language-server: $schema=../../schemas/scenario.json
# The leader's host loses power. Unlike a killed process, it closes no connections, so the
# followers wait for syncLimit. When the host is back, its disk is intact, but the server must be
# started.
name: the leader's host loses power and later rejoins
cluster: ./cluster.yaml
let: { old: leader QuorumPeerMain, others: each follower QuorumPeerMain }
timeline:
  - { host: m1, run: zkCli.sh create /master before }
  - { fault: power-off, host: old, as: outage }
  - expect: { count: leader QuorumPeerMain, is: 1 }
    within: 9s..13s
    since: outage
    note: compare leader-killed.yaml, where this takes half a second
  - { host: others, run: zkCli.sh set /master after }
  - heal: outage
  - host: old
    run: jps
    expect: <pid> Jps
    within: 5s
    note: power brings back the machine, not the daemon
  - { host: old, run: zkServer.sh start }
  - expect:
      - { role: QuorumPeerMain, host: old, is: follower }
      - { znode: /master, is: after, dataVersion: 2, seen-from: old }
    within: 5s
