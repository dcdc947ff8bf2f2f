# yaml-language-server: $schema=../../schemas/scenario.json
# From the textbook: with one leader and two followers, stop the leader, and the followers elect a
# new one; the data stays the same. The followers notice at once, because the kernel closes the
# connections of a dead process. The election takes 200 ms, the time to wait for a better vote.
name: the followers elect a new leader when the leader is killed
cluster: ./cluster.yaml
let: { old: leader QuorumPeerMain, others: each follower QuorumPeerMain }
timeline:
  - { host: m1, run: zkCli.sh create /master m1 }
  - { fault: kill, process: leader QuorumPeerMain, as: kill }
  - expect:
      - { count: leader QuorumPeerMain, is: 1 }
      - { count: follower QuorumPeerMain, is: 1 }
    within: 200ms..1s
    since: kill
    note: no time-out passed, since the dead leader's connections were closed at once
  - shows: [B16, B20]
    expect:
      - { event: zookeeper/looking, host: others, since: kill, times: 2 }
      - { event: zookeeper/elected, host: others, since: kill, times: 2 }
  - host: others
    run: zkCli.sh get /master
    expect: { lines: { some: [m1] } }
  - host: others
    run: zkCli.sh set /master "elected by ${{ others.host }}"
    note: two of three are a quorum, so the data can be changed as before
  - { host: old, run: zkServer.sh start }
  - expect: { role: QuorumPeerMain, host: old, is: follower }
    within: 5s
    note: who comes back follows whoever leads; the old leader has no claim
  - expect: { znode: /master, dataVersion: 2, seen-from: old }
    within: 1s
never: { event: zookeeper/truncated }
