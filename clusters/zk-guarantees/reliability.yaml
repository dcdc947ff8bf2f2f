# yaml-language-server: $schema=../../schemas/scenario.json
name: "reliability: acknowledged writes survive even if all servers lose power at once"
cluster: { extends: ../zk-ensemble/cluster.yaml, hosts: { c1: {} } }
timeline:
  - { host: c1, run: zkCli.sh -server m1:2181 create /order paid }
  - { fault: power-off, host: [m1, m2, m3], for: 10s, as: outage }
  - { wait: outage }
  - { expect: { count: QuorumPeerMain, is: 0 } }
  - { host: [m1, m2, m3], run: zkServer.sh start, at once: true }
  - { expect: { count: leader QuorumPeerMain, is: 1 }, within: 10s }
  - shows: B14
    host: c1
    run: zkCli.sh -server m2:2181 get /order
    expect: { lines: { some: [paid] } }
