# yaml-language-server: $schema=../../schemas/scenario.json
name: a ZooKeeper server's accepted epoch is ahead of the leader's
exercise:
  message: "Leaders epoch, 1 is less than accepted epoch, 9"
  mode: zookeeper/epoch-ahead
  task: "The server that has no role follows or leads again."
  hints:
    - "Read the log of the server that has no role."
    - "Compare the file acceptedEpoch in dataDir/version-2 on all servers."
  reason: "A server follows no leader with an epoch below the one that it has accepted. Its epoch runs ahead if it has often tried to lead with servers that could not write, such as those with a full disk, or if it has the data of another ensemble. It then tries again without a pause, and without end."
  fix: "Restart the leader. The next one takes an epoch above those of the servers that elect it, so keep this server in that quorum. Or stop this server and remove its dataDir/version-2, if the others have a quorum."
  zh:
    task: "让没有角色的那台服务器重新成为 follower 或 leader。"
    hints:
      - "查看没有角色的那台服务器的日志。"
      - "比较各服务器 dataDir/version-2 中的 acceptedEpoch 文件。"
    reason: "服务器不会跟随 epoch 低于自己已接受值的 leader。如果它曾多次与无法写盘（例如磁盘已满）的服务器一起尝试当选，或者它的数据来自另一个集群，它的 epoch 就会超前。之后它会不停地重试。"
    fix: "重启 leader。新 leader 的 epoch 会高于选举它的所有服务器，所以要让这台服务器参加选举。或者在其余服务器构成多数时，停止这台服务器并删除它的 dataDir/version-2。"
cluster: ../zk-ensemble/cluster.yaml
let: { leader: leader QuorumPeerMain, ahead: any follower QuorumPeerMain }
timeline:
  - { host: m1, run: zkCli.sh create /orders 1 }
  - host: ahead
    run: |
      zkServer.sh stop
      echo -n 9 > /root/zookeeper-3.8.4/data/version-2/acceptedEpoch
      zkServer.sh start
  - expect:
      {
        log: QuorumPeerMain,
        host: ahead,
        contains: "Leaders epoch, 1 is less than accepted epoch, 9",
      }
    within: 5s
  - { as: symptom, host: ahead, run: zkServer.sh status, exit: any }
  - { as: fix, host: leader, run: zkServer.sh restart }
  - { wait: 3s }
eventually:
  - goal: "All three servers are members"
    zh: "三台服务器都是成员"
    holds:
      - { role: QuorumPeerMain, host: ahead, is: <leader|follower> }
      - { count: follower QuorumPeerMain, is: 2 }
  - keep: "The ensemble still has /orders"
    zh: "集群中仍然有 /orders"
    holds: { znode: /orders, is: 1 }
