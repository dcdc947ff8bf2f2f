# yaml-language-server: $schema=../../schemas/scenario.json
# Two of three voters are lost. Three of five servers are left, but observers do not count toward
# the quorum, so no server serves clients.
name: observers stop serving when the voters lose their quorum
cluster: ./cluster.yaml
let: { lead: leader QuorumPeerMain, one: any follower QuorumPeerMain }
timeline:
  - { host: o1, run: zkCli.sh create /orders 1 }
  - { fault: kill, process: each QuorumPeerMain, host: [lead, one], as: kill }
  - expect: { count: looking QuorumPeerMain, is: 3 }
    within: 2s
    since: kill
  - host: [o1, o2]
    run: zkServer.sh status
    exit: 1
    expect: { output: { contains: Error contacting service. It is probably not running. } }
  - expect: { count: leader QuorumPeerMain, is: 0 }
    for: 30s
  - { host: one, run: zkServer.sh start }
  - expect:
      - { count: leader QuorumPeerMain, is: 1 }
      - { count: observer QuorumPeerMain, is: 2 }
    within: 1m
    note: those who wait ask for votes ever more seldom, up to once a minute
  - expect: { znode: /orders, is: 1, seen-from: o2 }
    within: 5s
