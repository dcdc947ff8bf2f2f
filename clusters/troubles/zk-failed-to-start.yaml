# yaml-language-server: $schema=../../schemas/scenario.json
name: a ZooKeeper server fails to start because its disk is full
exercise:
  message: "Starting zookeeper ... FAILED TO START"
  task: "The ZooKeeper server on m3 runs again. Nobody needs the file in /var."
  hints:
    - "`zkServer.sh start-foreground` shows on the terminal why the server ends."
  reason: "The server ended within a second. The end of its log in the logs directory says why. If the disk is full, the log itself may stop in the middle of a line. `df -h` shows it."
  fix: "Correct what the log names. With a full disk, delete what nobody needs, and start the server. `zkCleanup.sh` deletes old snapshots and logs, and autopurge.purgeInterval does it every few hours."
  zh:
    task: "让 m3 上的 ZooKeeper 服务器重新运行。/var 中的文件没有人需要。"
    hints:
      - "zkServer.sh start-foreground 在终端上显示服务器退出的原因。"
    reason: "服务器在一秒内就退出了，原因在 logs 目录中日志的末尾。如果磁盘写满，连日志都可能在一行中间中断。用 df -h 查看。"
    fix: "按日志改正。磁盘写满时，删除不需要的文件，再启动服务器。zkCleanup.sh 删除旧的快照和日志，autopurge.purgeInterval 可以定期执行。"
cluster:
  extends: ../zk-ensemble/cluster.yaml
  disk: { capacity: 20MB }
  without:
    - warning: check/known-bug
      because: the exercise is about the full disk, and not about the empty log that it can leave
timeline:
  - { host: m3, run: dd if=/dev/zero of=/var/dump bs=1k count=20000, exit: 1 }
  - { host: m1, run: zkCli.sh create /orders 1 }
  - { wait: 2s }
  - as: symptom
    host: m3
    run: zkServer.sh start
    exit: 1
    expect: { output: { contains: Starting zookeeper ... FAILED TO START } }
  - as: fix
    host: m3
    run: |
      rm /var/dump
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
