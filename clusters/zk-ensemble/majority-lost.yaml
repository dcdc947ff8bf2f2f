# yaml-language-server: $schema=../../schemas/scenario.json
# Two of three servers are lost. The last one runs and accepts connections, but does not even serve
# reads, because without a quorum the data could be stale. `zkServer.sh status` reports it with exit
# code 1. When one of the others is back, everything works again.
name: a server without a quorum serves no requests
cluster: ./cluster.yaml
let: { lost: majority of QuorumPeerMain }
timeline:
  - { host: m1, run: zkCli.sh create /orders 1 }
  - { fault: kill, process: each QuorumPeerMain, host: lost, as: kill }
  - expect: { count: looking QuorumPeerMain, is: 1 }
    within: 13s
    since: kill
    note: a leader that is left alone steps down at its next tick, a follower at once
  - let: { last: looking QuorumPeerMain }
  - host: last
    run: zkServer.sh status
    exit: 1
    expect:
      output: |
        ZooKeeper JMX enabled by default
        Using config: /root/zookeeper-3.8.4/bin/../conf/zoo.cfg
        Client port found: 2181. Client address: localhost. Client SSL: false.
        Error contacting service. It is probably not running.
  - host: last
    run: zkCli.sh get /orders
    exit: 1
    expect: { stderr: { contains: KeeperErrorCode = ConnectionLoss for /orders } }
  - host: last
    run: jps
    expect: { lines: { some: [<pid> QuorumPeerMain] } }
    note: probably not running, says status; but it does run
  - { host: lost, run: zkServer.sh start }
  - expect: { count: leader QuorumPeerMain, is: 1 }
    within: 5s
  - { host: last, run: zkCli.sh get /orders, expect: { lines: { some: ["1"] } } }
