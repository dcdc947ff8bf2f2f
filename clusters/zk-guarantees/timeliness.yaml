# yaml-language-server: $schema=../../schemas/scenario.json
name: "timeliness: a read may be stale, and sync brings it up to date"
note: |
  Updates reach one server two seconds late. Its clients read the old price until then. `sync` waits
  until the server has everything that the leader had committed.
cluster: ../zk-ensemble/cluster.yaml
let: { lead: leader QuorumPeerMain, late: any follower QuorumPeerMain }
timeline:
  - { host: lead, run: zkCli.sh create /price 10 }
  - { terminal: bob, host: late, run: "zkCli.sh -server localhost:2181" }
  - { terminal: bob, type: get /price, expect: "10" }
  - { fault: delay, between: [late, rest], by: 2s }
  - { host: lead, run: zkCli.sh set /price 20 }
  - {
      terminal: bob,
      type: get /price,
      expect: "10",
      differs: "B19 - the data of the servers are not the same at any moment",
    }
  - { terminal: bob, type: sync /price, expect: Sync is OK, within: 5s }
  - { terminal: bob, type: get /price, expect: "20", shows: B14 }
