# yaml-language-server: $schema=../../schemas/scenario.json
# One group has no weight, so both others are needed. If two servers of one group are lost, there is
# no quorum, however many servers are left. The server with weight 0 never becomes leader.
name: a hierarchical quorum can be lost while most servers are up
cluster: ./cluster.yaml
timeline:
  - { host: c1, run: zkCli.sh create /orders 1 }
  - expect: { role: QuorumPeerMain, host: c1, is: follower }
    note: the largest id, and yet it was not elected
  - { fault: kill, process: each QuorumPeerMain, host: [a1, b1], as: one-of-each }
  - expect:
      count: leader QuorumPeerMain
      is: 1
    within: 10s
    for: 10s
  - { host: c1, run: zkCli.sh set /orders 2 }
    # Four of seven servers are left, which would be a plain majority.
  - { fault: kill, process: each QuorumPeerMain, host: [a2], as: too-many }
  - expect:
      - { count: leader QuorumPeerMain, is: 0 }
      - { count: looking QuorumPeerMain, is: 4 }
    within: 10s
  - expect: { count: looking QuorumPeerMain, is: 4 }
    for: 10s
  - { host: a2, run: zkServer.sh start }
  - expect: { count: leader QuorumPeerMain, is: 1 }
    within: 1m
  - { host: b2, run: zkCli.sh set /orders 3 }
