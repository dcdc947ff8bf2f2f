# yaml-language-server: $schema=../../schemas/scenario.json
# How to change a configuration or a version: restart one server at a time, the leader last, and
# wait until each one has rejoined. A client that knows all three servers keeps its session. It is
# briefly disconnected whenever its own server or the leader restarts.
name: a rolling restart loses no sessions and no data
cluster: { extends: ./cluster.yaml, hosts: { c1: {} } }
let: { lead: leader QuorumPeerMain, others: each follower QuorumPeerMain }
timeline:
  - host: c1
    run: (echo create -e /worker c1; sleep 3600) | zkCli.sh -server m1:2181,m2:2181,m3:2181 > worker.txt 2>&1 &
  - expect: { znode: /worker, is: c1 }
    within: 3s
  - name: one after another
    never: { event: zookeeper/session-closed }
    steps:
      - each: { server: others }
        steps:
          - { host: server, run: zkServer.sh restart }
          - { expect: { cluster: redundant }, within: 5s }
      - { host: lead, run: zkServer.sh restart }
      - { expect: { cluster: redundant }, within: 5s }
      - expect: { znode: /worker, is: c1, dataVersion: 0 }
      - expect: { event: zookeeper/session-moved, times: at least 1 }
        within: 5s
  - host: c1
    run: cat worker.txt
    expect:
      contains: ["Created /worker", "state:Disconnected", "state:SyncConnected"]
      not: { contains: "state:Expired" }
whenever: { when: { not: { cluster: led } }, then: { cluster: led }, within: 2s }
