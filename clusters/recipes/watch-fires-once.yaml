# yaml-language-server: $schema=../../schemas/scenario.json
name: a watch fires once and misses changes until it is set again
note: |
  A classic beginner's mistake is to expect a watch to report every change. It fires only for the
  first one. A client that sets the watch again must also read again, because the znode may have
  changed in the meantime.
cluster:
  extends: ../zk-ensemble/cluster.yaml
  hosts: { c1: {}, c2: {} }
start: running
timeline:
  - { terminal: alice, host: c1, run: "zkCli.sh -server m1:2181" }
  - { terminal: bob, host: c2, run: "zkCli.sh -server m2:2181" }
  - { terminal: bob, type: create /price 10, expect: Created /price }
  - { terminal: alice, type: sync /price, expect: Sync is OK }
  - { terminal: alice, type: get -w /price, expect: "10" }

  - { terminal: bob, type: set /price 11, expect: "" }
  - terminal: alice
    expect: |
      WATCHER::

      WatchedEvent state:SyncConnected type:NodeDataChanged path:/price
    within: 1s

  - name: nobody watches any more
    steps:
      - { terminal: bob, type: set /price 12, expect: "" }
      - { wait: 5s }
      - { terminal: alice, expect: "" }
  - name: whoever sets it anew reads what happened meanwhile
    steps:
      - { terminal: alice, type: get -w /price, expect: "12" }
      - { terminal: bob, type: delete /price, expect: "" }
      - terminal: alice
        expect: { contains: "type:NodeDeleted path:/price" }
        within: 1s
