# yaml-language-server: $schema=../../schemas/scenario.json
name: leader election wakes only the next candidate in line
note: |
  Each candidate creates an ephemeral sequential znode. The lowest number leads, and every other
  candidate watches its predecessor. If all watched the leader, all would wake up although only one
  can win (the herd effect). `Election` and `Mutex` in the plugin client library work this way.
cluster:
  extends: ../zk-ensemble/cluster.yaml
  hosts: { c1: {}, c2: {}, c3: {} }
start: running
let: { line: /election }
timeline:
  - { terminal: alice, host: c1, run: "zkCli.sh -server m1:2181" }
  - { terminal: bob, host: c2, run: "zkCli.sh -server m2:2181" }
  - { terminal: carol, host: c3, run: "zkCli.sh -server m3:2181" }
  - { terminal: alice, type: "create ${{ line }}", expect: "Created /election" }
  - {
      terminal: alice,
      type: "create -s -e ${{ line }}/n- alice",
      expect: "Created /election/n-0000000000",
    }
  - {
      terminal: bob,
      type: "create -s -e ${{ line }}/n- bob",
      expect: "Created /election/n-0000000001",
    }
  - {
      terminal: carol,
      type: "create -s -e ${{ line }}/n- carol",
      expect: "Created /election/n-0000000002",
    }
  - { terminal: bob, type: "get -w ${{ line }}/n-0000000000", expect: alice }
  - { terminal: carol, type: "get -w ${{ line }}/n-0000000001", expect: bob }

  - name: alice leaves, and bob leads at once
    steps:
      - { terminal: alice, type: quit, expect: { exit: 0 } }
      - terminal: bob
        expect: { contains: "type:NodeDeleted path:/election/n-0000000000" }
        within: 1s
      - { wait: 5s }
      - { terminal: carol, expect: "" } # it is not her turn, and she was not woken

  - name: bob dies, and carol leads when his session has expired
    steps:
      - { host: c2, run: "kill -9 $(pgrep -f ZooKeeperMain)", as: killed }
      - { terminal: bob, expect: { output: { contains: Killed }, exit: 137 }, within: 1s }
      - terminal: carol
        expect: { contains: "type:NodeDeleted path:/election/n-0000000001" }
        within: 20s..34s
        since: killed
      - { terminal: carol, type: "ls ${{ line }}", expect: "[n-0000000002]" }
