# yaml-language-server: $schema=../../schemas/scenario.json
name: "sequential consistency: updates are applied in the order that a client sent them"
note: |
  Alice sends three updates without waiting for a response. Each server applies them in that order, so
  the value always matches its version.
cluster: ../zk-ensemble/cluster.yaml
timeline:
  - { host: m1, run: zkCli.sh -server m1:2181 create /price 0 }
  - host: m1
    run: printf 'set /price 10\nset /price 20\nset /price 30\n' | zkCli.sh -server m1:2181
  - shows: B14
    expect:
      - { znode: /price, is: 30, dataVersion: 3, seen-from: m1 }
      - { znode: /price, is: 30, dataVersion: 3, seen-from: m2 }
      - { znode: /price, is: 30, dataVersion: 3, seen-from: m3 }
    within: 1s
never: # an older value after a newer one
  - { znode: /price, is: 10, dataVersion: at least 2 }
  - { znode: /price, is: 20, dataVersion: 3 }
  - { znode: /price, is: 30, dataVersion: at most 2 }
