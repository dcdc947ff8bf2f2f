# yaml-language-server: $schema=../../schemas/scenario.json
name: "single system image: a client never moves to a server that is behind"
note: |
  Bob has already seen the new price when he loses his server. The other server in his list still has
  the old price, and rejects him until it has caught up.
cluster: { extends: ../zk-ensemble/cluster.yaml, hosts: { c1: {} } }
let: { lead: leader QuorumPeerMain, behind: any follower QuorumPeerMain }
timeline:
  - { host: lead, run: zkCli.sh create /price 10 }
  - { fault: partition, between: [c1, behind], as: apart, note: so that bob begins at the leader }
  - terminal: bob
    host: c1
    run: zkCli.sh -server ${{ lead.host }}:2181,${{ behind.host }}:2181
  - { expect: { event: zookeeper/session-held, host: c1, times: 1 }, within: 20s }
  - { fault: partition, between: [behind, rest], ports: [2888, 3888], as: cut }
  - { heal: apart }
  - { host: lead, run: zkCli.sh set /price 20 }
  - { terminal: bob, type: get /price, expect: "20" }
  - { fault: kill, process: QuorumPeerMain, host: lead }
  - shows: B14
    expect: { log: QuorumPeerMain, host: behind, contains: Refusing session request for client }
    within: 5s
  - { expect: { znode: /price, is: 10, seen-from: behind } }
  - { heal: cut }
  - { terminal: bob, expect: { contains: "state:SyncConnected" }, within: 40s }
  - { terminal: bob, type: get /price, expect: "20" }
