# yaml-language-server: $schema=../../schemas/scenario.json
name: versioned writes keep concurrent increments from overwriting each other
note: |
  Reading 10 and writing 11 are two steps, and another client can increment in between. The version
  detects this: a versioned write succeeds only if the znode is unchanged since the read. A client
  whose write is rejected reads again. `Counter` in the plugin client library works this way.
cluster:
  extends: ../zk-ensemble/cluster.yaml
  hosts: { c1: {}, c2: {} }
start: running
timeline:
  - { terminal: alice, host: c1, run: "zkCli.sh -server m1:2181" }
  - { terminal: bob, host: c2, run: "zkCli.sh -server m2:2181" }
  - { terminal: alice, type: create /count 10, expect: Created /count }
  - { terminal: bob, type: sync /count, expect: Sync is OK }

  - name: without a version, one of two is lost
    steps:
      - { terminal: alice, type: get /count, expect: "10" }
      - { terminal: bob, type: get /count, expect: "10" }
      - { terminal: alice, type: set /count 11, expect: "" }
      - { terminal: bob, type: set /count 11, expect: "" }
      - { expect: { znode: /count, is: "11", dataVersion: 2 } } # two counted, one to see

  - name: with the version that was read, the second is refused, and counts anew
    steps:
      - { terminal: alice, type: set -v 2 /count 12, expect: "" }
      - terminal: bob
        type: set -v 2 /count 12
        expect: "version No is not valid : /count"
      - { terminal: bob, type: sync /count, expect: Sync is OK }
      - { terminal: bob, type: get /count, expect: "12" }
      - { terminal: bob, type: set -v 3 /count 13, expect: "" }
      - { expect: { znode: /count, is: "13", dataVersion: 4 } }
