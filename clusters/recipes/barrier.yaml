# yaml-language-server: $schema=../../schemas/scenario.json
name: a barrier releases all clients when the last one arrives
note: |
  Each client creates a znode and waits for one named `ready`. The client that sees that all have
  arrived creates it, so one event wakes them all. A watch can be set on a znode that does not exist
  yet. `DoubleBarrier` in the plugin client library works this way.
cluster:
  extends: ../zk-ensemble/cluster.yaml
  hosts: { c1: {}, c2: {}, c3: {} }
start: running
timeline:
  - { terminal: alice, host: c1, run: "zkCli.sh -server m1:2181" }
  - { terminal: bob, host: c2, run: "zkCli.sh -server m2:2181" }
  - { terminal: carol, host: c3, run: "zkCli.sh -server m3:2181" }
  - { terminal: alice, type: create /round, expect: Created /round }
  - { terminal: alice, type: create -e /round/alice, expect: Created /round/alice }
  - { terminal: alice, type: stat -w /round/ready, expect: "Node does not exist: /round/ready" }
  - { terminal: bob, type: create -e /round/bob, expect: Created /round/bob }
  - { terminal: bob, type: stat -w /round/ready, expect: "Node does not exist: /round/ready" }
  - { wait: 10s }
  - { terminal: alice, expect: "" }
  - { terminal: carol, type: create -e /round/carol, expect: Created /round/carol }
  - { terminal: carol, type: ls /round, expect: "[alice, bob, carol]" } # all three
  - { terminal: carol, type: create -e /round/ready, expect: Created /round/ready }
  - { terminal: alice, expect: { contains: "type:NodeCreated path:/round/ready" }, within: 1s }
  - { terminal: bob, expect: { contains: "type:NodeCreated path:/round/ready" }, within: 1s }
