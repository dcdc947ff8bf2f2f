cluster: ./shared/cluster.yaml
name: everything is wrong
tag: slow
let: { old: leeder QuorumPeerMain }
timeline:
  - host: m1
    run: zkServer.sh status
    expect: Mode: leader
    within: 5
  - { host: m7, run: jps, exit: none }
  - { wait: five seconds }
  - { fault: partition, between: [m1, rest], fro: 5s }
  - steps:
      - { expect: { znode: /a, exists: maybe } }
      - { heal: anything }
never: { event: zookeeper/elect }
