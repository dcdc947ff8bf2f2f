# yaml-language-server: $schema=../../schemas/scenario.json
name: "atomicity: an update is applied on all servers or on none"
note: |
  The leader dies in the middle of an update. The client learns only that the connection is lost. The
  other servers then agree: all have the old value, or all have the new one.
cluster: ../zk-ensemble/cluster.yaml
let: { old: leader QuorumPeerMain, client: any follower QuorumPeerMain }
timeline:
  - { host: client, run: zkCli.sh create /account 100 }
  - { fault: kill, process: QuorumPeerMain, host: old, after: { event: zookeeper/proposed } }
  - { host: client, run: "zkCli.sh -server localhost:2181 set /account 50", exit: any }
  - { expect: { count: leader QuorumPeerMain, is: 1 }, within: 5s }
  - { host: old, run: zkServer.sh start }
  - shows: B14
    expect:
      any:
        - all:
            - { znode: /account, is: 100, seen-from: m1 }
            - { znode: /account, is: 100, seen-from: m2 }
            - { znode: /account, is: 100, seen-from: m3 }
        - all:
            - { znode: /account, is: 50, seen-from: m1 }
            - { znode: /account, is: 50, seen-from: m2 }
            - { znode: /account, is: 50, seen-from: m3 }
    within: 10s
