# yaml-language-server: $schema=../../schemas/scenario.json
# A follower with an empty disk receives a snapshot. It renames `acceptedEpoch`, the snapshot and
# `currentEpoch` into place, in that order. If it is killed before the last step, it finds a
# snapshot that is newer than its epoch, and refuses to start.
name: a follower killed right after receiving a snapshot fails to restart
matrix: { cure: ["true", cp acceptedEpoch currentEpoch] }
cluster: ../zk-ensemble/cluster.yaml
let: { late: any follower QuorumPeerMain }
timeline:
  - { fault: kill, process: QuorumPeerMain, host: late }
  - { host: leader QuorumPeerMain, run: zkCli.sh create /order tea }
  - { host: late, run: rm -r /root/zookeeper-3.8.4/data/version-2 }
  - { fault: partition, between: [late, rest], as: cut }
  - { host: late, run: zkServer.sh start }
  - { expect: { role: QuorumPeerMain, host: late, is: looking }, within: 5s }
  - { fault: kill, process: QuorumPeerMain, host: late, after: { call: rename, nth: 2 } }
  - { heal: cut }
  - { expect: { process: QuorumPeerMain, host: late, is: gone }, within: 30s }
  - host: late
    run: cd /root/zookeeper-3.8.4/data/version-2; ${{ matrix.cure }}; zkServer.sh start
    exit: any
  - { expect: { role: QuorumPeerMain, host: late, is: follower }, within: 10s, as: back }
fails: { by: back, when: { cure: "true" } }
