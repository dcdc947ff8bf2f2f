# yaml-language-server: $schema=../../schemas/scenario.json
name: another worker picks up a dead worker's item
note: |
  Items are sequential znodes. A worker claims one by creating an ephemeral znode of the same name, so
  only one claim succeeds. When it is done, it deletes both. If it dies, its claim expires and the
  item remains, so work is done at least once. `Queue` in the plugin client library works this way.
cluster:
  extends: ../zk-ensemble/cluster.yaml
  hosts: { c1: {}, c2: {} }
start: running
timeline:
  - { terminal: alice, host: c1, run: "zkCli.sh -server m1:2181" }
  - { terminal: bob, host: c2, run: "zkCli.sh -server m2:2181" }
  - { terminal: alice, type: create /items, expect: Created /items }
  - { terminal: alice, type: create /claims, expect: Created /claims }
  - { terminal: alice, type: create -s /items/n- first, expect: Created /items/n-0000000000 }
  - { terminal: alice, type: create -s /items/n- second, expect: Created /items/n-0000000001 }

  - {
      terminal: bob,
      type: create -e /claims/n-0000000000 bob,
      expect: Created /claims/n-0000000000,
    }
  - terminal: alice
    type: create -e /claims/n-0000000000 alice
    expect: "Node already exists: /claims/n-0000000000"
  - {
      terminal: alice,
      type: create -e /claims/n-0000000001 alice,
      expect: Created /claims/n-0000000001,
    }
  - { terminal: alice, type: delete /items/n-0000000001, expect: "" }
  - { terminal: alice, type: delete /claims/n-0000000001, expect: "" }

  - { terminal: alice, type: stat -w /claims/n-0000000000, expect: { contains: dataLength = 3 } }
  - { host: c2, run: "kill -9 $(pgrep -f ZooKeeperMain)", as: killed } # bob, at work
  - terminal: alice
    expect: { contains: "type:NodeDeleted path:/claims/n-0000000000" }
    within: 20s..34s
    since: killed
  - {
      terminal: alice,
      type: create -e /claims/n-0000000000 alice,
      expect: Created /claims/n-0000000000,
    }
  - { terminal: alice, type: get /items/n-0000000000, expect: first }
