# yaml-language-server: $schema=../../schemas/scenario.json
# A voter becomes an observer, and later a voter again. Its role follows the membership, not its own
# zoo.cfg.
name: a voter is reconfigured as an observer and back
cluster: ./cluster.yaml
without: { warning: check/known-bug, because: the steps accept a lost response }
timeline:
  - { host: m2, run: zkCli.sh create /orders 1 }
  - host: m2
    run: zkCli.sh reconfig -add "server.1=m1:2888:3888:observer;2181,server.4=m4:2888:3888;2181"
    exit: any # the real server can close the connection before it answers
  - expect:
      - { role: QuorumPeerMain, host: m1, is: observer }
      - { role: QuorumPeerMain, host: m4, is: follower }
    within: 10s
  - { host: m1, run: zkCli.sh set /orders 2 }
  - host: m2
    run: zkCli.sh reconfig -add "server.1=m1:2888:3888;2181"
    exit: any
  - expect: { role: QuorumPeerMain, host: m1, is: follower }
    within: 10s
  - { host: m1, run: zkCli.sh set /orders 3 }
