# yaml-language-server: $schema=../../schemas/scenario.json
# A follower that missed more than the 500 transactions in the leader's memory receives the whole
# tree (SNAP), once the leader has also begun a new log file. This is expensive for a large tree, so
# do not leave a server down for long in a busy ensemble.
name: a follower that was down too long receives a full snapshot
cluster:
  extends: ./cluster.yaml
  conf: { zoo.cfg: { snapCount: 200 } } # by default, the log rolls after up to 100,000 transactions
let: { lead: leader QuorumPeerMain, away: any follower QuorumPeerMain }
timeline:
  - { host: lead, run: zkCli.sh create /orders 0 }
  - { host: away, run: zkServer.sh stop }
  - host: lead
    run: for i in $(seq 600); do echo set /orders $i; done | zkCli.sh
  - { host: away, run: zkServer.sh start, as: back }
  - expect: { znode: /orders, is: 600, dataVersion: 600, seen-from: away }
    within: 5s
    since: back
  - expect: { event: zookeeper/synced, host: away, method: SNAP, times: 1 }
