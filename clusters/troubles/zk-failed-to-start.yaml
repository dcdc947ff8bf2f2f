# yaml-language-server: $schema=../../schemas/scenario.json
name: a ZooKeeper server fails to start because its disk is full
exercise:
  message: "Starting zookeeper ... FAILED TO START"
  task: "The ZooKeeper server on m1 runs again. Nobody needs the file in /var."
  hints:
    - "`zkServer.sh start-foreground` shows on the terminal why the server ends."
  reason: "The server ended within a second. The end of its log in the logs directory says why. If the disk is full, the log itself may stop in the middle of a line. `df -h` shows it."
  fix: "Correct what the log names. With a full disk, delete what nobody needs, and start the server. `zkCleanup.sh` deletes old snapshots and logs, and autopurge.purgeInterval does it every few hours."
  zh:
    task: "让 m1 上的 ZooKeeper 服务器重新运行。/var 中的文件没有人需要。"
    hints:
      - "zkServer.sh start-foreground 在终端上显示服务器退出的原因。"
    reason: "服务器在一秒内就退出了，原因在 logs 目录中日志的末尾。如果磁盘写满，连日志都可能在一行中间中断。用 df -h 查看。"
    fix: "按日志改正。磁盘写满时，删除不需要的文件，再启动服务器。zkCleanup.sh 删除旧的快照和日志，autopurge.purgeInterval 可以定期执行。"
# A standalone server writes a snapshot when it starts. A member of an ensemble can start without one.
cluster: { name: zk-1, plugins: [zookeeper], hosts: [m1], disk: { capacity: 20MB } }
timeline:
  - { host: m1, run: zkCli.sh create /orders 1 }
  - { fault: kill, process: QuorumPeerMain }
  - { host: m1, run: dd if=/dev/zero of=/var/dump bs=1k count=20000 status=none, exit: 1 }
  - as: symptom
    host: m1
    run: zkServer.sh start
    exit: 1
    expect: { output: { contains: Starting zookeeper ... FAILED TO START } }
  - as: fix
    host: m1
    run: |
      rm /var/dump
      zkServer.sh start
  - { wait: 2s }
eventually:
  - goal: "The server is serving"
    zh: "服务器正在提供服务"
    holds: { role: QuorumPeerMain, host: m1, is: standalone }
  - keep: "The server still has /orders"
    zh: "服务器上仍有 /orders"
    holds: { znode: /orders, is: 1 }
