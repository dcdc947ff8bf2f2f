# yaml-language-server: $schema=../../schemas/scenario.json
# Both observers are lost, and with them the second data centre. The quorum is two of three voters,
# so the voters are not affected. Observers add read capacity without making writes slower or less
# available.
name: losing all observers does not affect the voters
cluster: ./cluster.yaml
timeline:
  - { fault: power-off, host: [o1, o2], as: outage }
  - name: while they are gone
    never:
      - { event: zookeeper/stepped-down }
      - { event: zookeeper/elected }
    steps:
      - { host: m1, run: zkCli.sh create /orders 1, expect: { took: at most 1s } }
      - wait: 1m
      - { host: m3, run: zkCli.sh set /orders 2, expect: { took: at most 1s } }
  - { heal: outage }
  - { host: [o1, o2], run: zkServer.sh start }
  - expect:
      - { count: observer QuorumPeerMain, is: 2 }
      - { znode: /orders, is: 2, seen-from: o1 }
      - { znode: /orders, is: 2, seen-from: o2 }
    within: 10s
