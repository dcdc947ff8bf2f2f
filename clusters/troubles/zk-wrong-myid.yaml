# yaml-language-server: $schema=../../schemas/scenario.json
name: the ID in myid has no matching server line in zoo.cfg
exercise:
  message: "My id 4 not in the peer list"
  task: "The ZooKeeper server on m1 runs again."
  hints:
    - "`zkServer.sh start-foreground` shows the reason."
  reason: "The number in myid must be that of a `server.N` line in zoo.cfg. In the exercise, myid says 4, and zoo.cfg has servers 1 to 3."
  fix: "Correct the number in dataDir/myid, and start the server."
  zh:
    task: "让 m1 上的 ZooKeeper 服务器重新运行。"
    hints:
      - "zkServer.sh start-foreground 显示原因。"
    reason: "myid 中的编号必须出现在 zoo.cfg 的某一行 server.N 中。练习中 myid 是 4，而 zoo.cfg 只有 1 到 3。"
    fix: "改正 dataDir/myid 中的编号，然后启动服务器。"
cluster: ../zk-ensemble/cluster.yaml
start: configured
timeline:
  - { host: m1, run: "echo 4 > /root/zookeeper-3.8.4/data/myid" }
  - { host: [m2, m3], run: zkServer.sh start }
  - { as: symptom, host: m1, run: zkServer.sh start, exit: any }
  - expect: { log: QuorumPeerMain, host: m1, contains: My id 4 not in the peer list }
    within: 2s
  - as: fix
    host: m1
    run: |
      echo 1 > /root/zookeeper-3.8.4/data/myid
      zkServer.sh start
  - { wait: 3s }
eventually:
  - goal: "The server on m1 is one of three members"
    zh: "m1 上的服务器是三个成员之一"
    holds:
      - { role: QuorumPeerMain, host: m1, is: <leader|follower> }
      - { count: follower QuorumPeerMain, is: 2 }
