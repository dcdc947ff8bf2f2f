# yaml-language-server: $schema=../../schemas/scenario.json
name: the majority keeps serving, and the minority stops
cluster: { extends: ../zk-ensemble/cluster.yaml, hosts: { c1: {} } }
let: { alone: any follower QuorumPeerMain, lead: leader QuorumPeerMain }
timeline:
  - { host: c1, run: "zkCli.sh -server ${{ lead.host }}:2181 create /orders 1" }
  - { fault: partition, between: [alone, rest], as: cut }
  - { expect: { role: QuorumPeerMain, host: alone, is: looking }, within: 12s }
  - { host: c1, run: "zkCli.sh -server ${{ lead.host }}:2181 set /orders 2", shows: B18 }
  - host: alone
    run: zkCli.sh get /orders
    exit: 1
    expect: { stderr: { contains: KeeperErrorCode = ConnectionLoss for /orders } }
    differs: B19 - a server without a quorum does not answer reads
  - { heal: cut }
  - { expect: { znode: /orders, is: 2, seen-from: alone }, within: 30s }
