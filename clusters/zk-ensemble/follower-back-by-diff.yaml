# yaml-language-server: $schema=../../schemas/scenario.json
# A follower that missed a few writes receives only those writes (DIFF). The leader keeps the last
# 500 committed transactions in memory for this purpose.
name: a follower that was briefly down catches up with a DIFF
cluster: ./cluster.yaml
let: { lead: leader QuorumPeerMain, away: any follower QuorumPeerMain }
timeline:
  - { host: lead, run: zkCli.sh create /orders 0 }
  - { host: away, run: zkServer.sh stop }
  - host: lead
    run: for i in $(seq 10); do echo set /orders $i; done | zkCli.sh
  - { host: away, run: zkServer.sh start, as: back }
  - expect: { znode: /orders, is: 10, dataVersion: 10, seen-from: away }
    within: 5s
    since: back
  - expect: { event: zookeeper/synced, host: away, method: DIFF, times: 1 }
