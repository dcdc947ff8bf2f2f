# yaml-language-server: $schema=../../schemas/scenario.json
# Two servers: a quorum is two, so both must run. This is less available than one server; the only
# gain is a second copy of the data.
name: two servers cannot tolerate any failure
cluster: { name: zk-2, plugins: [zookeeper], hosts: [m1, m2] }
let: { one: any QuorumPeerMain }
timeline:
  - { host: m1, run: zkCli.sh create /data 1 }
  - { fault: kill, process: QuorumPeerMain, host: one }
  - expect: { count: looking QuorumPeerMain, is: 1 }
    within: 3s
    note: the other one lives, and may not decide alone
  - expect: { count: looking QuorumPeerMain, is: 1 }
    for: 20s
  - { host: one, run: zkServer.sh start }
  - expect: { count: leader QuorumPeerMain, is: 1 }
    within: 30s
  - expect: { znode: /data, is: 1, seen-from: one }
    within: 5s
