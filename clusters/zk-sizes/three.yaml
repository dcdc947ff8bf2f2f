# yaml-language-server: $schema=../../schemas/scenario.json
# Three servers, the usual number: a quorum is two, so any one can fail.
name: three servers tolerate one failure, but not two
cluster: { name: zk-3, plugins: [zookeeper], hosts: [m1, m2, m3] }
let: { few: minority of QuorumPeerMain }
timeline:
  - { host: m1, run: zkCli.sh create /data 0 }
  - { fault: kill, process: each QuorumPeerMain, host: few }
  - expect:
      - { count: QuorumPeerMain, is: 2 }
      - { count: leader QuorumPeerMain, is: 1 }
      - { count: follower QuorumPeerMain, is: 1 }
    within: 10s
    note: any one may go, the leader or not
  - let: { next: leader QuorumPeerMain, left: any follower QuorumPeerMain }
  - { host: next, run: zkCli.sh set /data 1 }
  - { fault: kill, process: QuorumPeerMain, host: left, as: kill }
  - expect: { count: looking QuorumPeerMain, is: 1 }
    within: 3s
    since: kill
    note: 1 of 3 are not more than half
  - expect: { count: leader QuorumPeerMain, is: 0 }
    for: 20s
  - { host: left, run: zkServer.sh start }
  - expect: { count: leader QuorumPeerMain, is: 1 }
    within: 1m
  - expect: { znode: /data, is: 1, dataVersion: 1 }
