# yaml-language-server: $schema=../../schemas/scenario.json
name: a ZooKeeper server fails to start because its data is corrupt
exercise:
  message: "Unable to load database on disk"
  task: "The ZooKeeper server on m3 runs again."
  hints:
    - "Read the log of the server on m3."
    - "The other servers have the same data."
  reason: "A snapshot or a log in version-2 is damaged, often after a full disk. The server cannot read it."
  fix: "As long as the other servers have a quorum, delete the directory version-2 of this one, also that in dataLogDir, and start it. It gets all data from the leader."
  zh:
    task: "让 m3 上的 ZooKeeper 服务器重新运行。"
    hints:
      - "查看 m3 上 服务器 的日志。"
      - "其他服务器有同样的数据。"
    reason: "version-2 目录中的快照或日志损坏了，常见于磁盘写满之后，服务器无法读取。"
    fix: "只要其他服务器还占多数，就可以删除这台服务器的 version-2 目录（dataLogDir 中的也要删除）并启动它，它会从 leader 取得全部数据。"
cluster: ../zk-ensemble/cluster.yaml
timeline:
  - { host: m1, run: zkCli.sh create /orders 1 }
  - { host: m3, run: zkServer.sh stop }
  - host: m3
    run: for f in /root/zookeeper-3.8.4/data/version-2/snapshot.*; do echo damaged > $f; done
  - { host: m3, run: zkServer.sh start, exit: any }
  - expect: { log: QuorumPeerMain, host: m3, contains: Unable to load database on disk }
    within: 5s
  - { as: symptom, host: m3, run: zkServer.sh status, exit: any }
  - as: fix
    host: m3
    run: |
      rm -r /root/zookeeper-3.8.4/data/version-2
      zkServer.sh start
  - { wait: 2s }
eventually:
  - goal: "The server on m3 is one of three members"
    zh: "m3 上的服务器是三个成员之一"
    holds:
      - { role: QuorumPeerMain, host: m3, is: <leader|follower> }
      - { count: follower QuorumPeerMain, is: 2 }
  - keep: "The ensemble still has /orders"
    zh: "集群中仍有 /orders"
    holds: { znode: /orders, is: 1 }
