# yaml-language-server: $schema=../../schemas/scenario.json
# One of three servers is lost. Two are still a majority, so there is no election. Only clients of
# the lost server notice.
name: the ensemble keeps serving when a follower is lost
cluster: ./cluster.yaml
let: { lead: leader QuorumPeerMain, lost: any follower QuorumPeerMain }
timeline:
  - { fault: power-off, host: lost, as: outage }
  - name: while it is gone
    never:
      - { event: zookeeper/stepped-down }
      - { event: zookeeper/elected }
    steps:
      - host: lead
        run: zkCli.sh create /orders 1
        expect: { took: at most 1s }
        note: a quorum is the leader and one follower, so nothing waits for the third
      - { host: lead, run: zkServer.sh status, expect: { output: { contains: "Mode: leader" } } }
      - wait: 1m
      - { host: lead, run: zkCli.sh set /orders 2 }
  - heal: outage
  - { host: lost, run: zkServer.sh start }
  - expect: { znode: /orders, is: 2, seen-from: lost }
    within: 5s
