# yaml-language-server: $schema=../../schemas/scenario.json
# The leader is removed from the ensemble. It commits the change, names a server that has all
# transactions as the new leader, and follows it as a non-voter. There is no election.
name: a removed leader hands over without an election
cluster: ./cluster.yaml
without: { warning: check/known-bug, because: the step accepts a lost response }
timeline:
  - { host: m1, run: zkCli.sh create /orders 1 }
  - expect: { role: QuorumPeerMain, host: m2, is: leader }
    note: the first two that were started elected the larger id
  - host: m1
    run: zkCli.sh reconfig -remove 2
    as: removed
    exit: any
    note: the real server can close the connection before it answers, although the change is committed
  - expect:
      - { role: QuorumPeerMain, host: m2, is: follower }
      - { count: leader QuorumPeerMain, is: 1 }
    within: 10s
  - expect: { event: zookeeper/elected, since: removed, times: 0 }
  - host: m3
    run: zkCli.sh config
    expect: { stdout: { lines: { some: [server.1=<...>, server.3=<...>], none: server.2=<...> } } }
  - { host: m3, run: zkCli.sh set /orders 2 }
  - expect: { znode: /orders, is: 2, seen-from: m2 }
    within: 5s
