# yaml-language-server: $schema=../../schemas/scenario.json
# Six servers: a quorum is four, so any two can fail, as with five.
name: six servers tolerate two failures, but not three
cluster: { name: zk-6, plugins: [zookeeper], hosts: [m1, m2, m3, m4, m5, m6] }
let: { few: minority of QuorumPeerMain }
timeline:
  - { host: m1, run: zkCli.sh create /data 0 }
  - { fault: kill, process: each QuorumPeerMain, host: few }
  - expect:
      - { count: QuorumPeerMain, is: 4 }
      - { count: leader QuorumPeerMain, is: 1 }
      - { count: follower QuorumPeerMain, is: 3 }
    within: 10s
    note: any two may go, the leader or not
  - let: { next: leader QuorumPeerMain, left: any follower QuorumPeerMain }
  - { host: next, run: zkCli.sh set /data 1 }
  - { fault: kill, process: QuorumPeerMain, host: left, as: kill }
  - expect: { count: looking QuorumPeerMain, is: 3 }
    within: 3s
    since: kill
    note: 3 of 6 are not more than half
  - expect: { count: leader QuorumPeerMain, is: 0 }
    for: 20s
  - { host: left, run: zkServer.sh start }
  - expect: { count: leader QuorumPeerMain, is: 1 }
    within: 1m
  - expect: { znode: /data, is: 1, dataVersion: 1 }
