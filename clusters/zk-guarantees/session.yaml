# yaml-language-server: $schema=../../schemas/scenario.json
name: a session and its ephemeral znodes survive the loss of their server
note: |
  The session belongs to the ensemble. When the server dies, the client connects to the next one with
  the session ID and password.
cluster: { extends: ../zk-ensemble/cluster.yaml, hosts: { c1: {} } }
timeline:
  - { terminal: alice, host: c1, run: "zkCli.sh -server m1:2181,m2:2181,m3:2181" }
  - { terminal: alice, type: create -e /alice here, expect: Created /alice }
  - { expect: { znode: /alice, owner: alice } }
  - { fault: kill, process: QuorumPeerMain, host: m1 }
  - { wait: 3s }
  - { fault: kill, process: QuorumPeerMain, host: m2, as: second }
  - { host: m1, run: zkServer.sh start }
  - { expect: { count: leader QuorumPeerMain, is: 1 }, within: 10s }
  - { expect: { event: zookeeper/session-moved, times: at least 1 }, within: 10s }
  - {
      shows: B1,
      expect: { znode: /alice, owner: alice },
      for: 40s,
      note: longer than the time-out of 30 s,
    }
never: { event: zookeeper/session-expired }
