# yaml-language-server: $schema=../../schemas/scenario.json
name: quit deletes ephemeral znodes immediately, but kill leaves them until session expiry
note: |
  `quit` closes the session, which deletes its ephemeral znodes immediately. A killed client cannot do
  that, so its znodes stay, and block any replacement, until the session expires.
cluster:
  extends: ../zk-ensemble/cluster.yaml
  hosts: { c1: {}, c2: {} }
start: running
timeline:
  - { terminal: alice, host: c1, run: "zkCli.sh -server m1:2181" }
  - { terminal: bob, host: c2, run: "zkCli.sh -server m2:2181" }
  - { terminal: alice, type: create -e /alice here, expect: Created /alice }
  - { terminal: bob, type: create -e /bob here, expect: Created /bob }
  - expect:
      - { znode: /alice, owner: alice }
      - { znode: /bob, owner: bob }

  - name: alice leaves as one should
    steps:
      - terminal: alice
        type: quit
        expect: { output: { contains: "state:Closed" }, exit: 0 }
      - { expect: { znode: /alice, exists: false }, within: 1s }

  - name: bob is killed
    steps:
      - { host: c2, run: "kill -9 $(pgrep -f ZooKeeperMain)", as: killed }
      - { terminal: bob, expect: { output: { contains: Killed }, exit: 137 }, within: 1s }
      - { expect: { znode: /bob, owner: bob }, for: 15s }
      - { expect: { znode: /bob, exists: false }, within: 20s..34s, since: killed }
