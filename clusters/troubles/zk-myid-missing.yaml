# yaml-language-server: $schema=../../schemas/scenario.json
name: a ZooKeeper server refuses to start without myid
exercise:
  message: "myid file is missing"
  task: "The ZooKeeper server on m1 runs again."
  hints:
    - "`zkServer.sh start-foreground` shows the reason."
  reason: "The file myid in dataDir tells a server which `server.N` line of zoo.cfg is its own. It was never written, or it is in another directory. Only `dataDir` in zoo.cfg counts, and the sample file has /tmp/zookeeper there; a variable in /etc/profile has no effect."
  fix: "Check `dataDir` in zoo.cfg, write the number of the server into myid in that directory, and start it."
  zh:
    task: "让 m1 上的 ZooKeeper 服务器重新运行。"
    hints:
      - "zkServer.sh start-foreground 会显示原因。"
    reason: "dataDir 目录中的 myid 文件说明 zoo.cfg 里哪一行 server.N 属于本机。这个文件没有写，或者写在别的目录里。只有 zoo.cfg 中的 dataDir 才有效，示例文件里它是 /tmp/zookeeper；写在 /etc/profile 中的变量不起作用。"
    fix: "检查 zoo.cfg 中的 dataDir，把服务器编号写入该目录下的 myid，然后启动服务器。"
cluster: ../zk-ensemble/cluster.yaml
start: configured
timeline:
  - { host: m1, run: rm /root/zookeeper-3.8.4/data/myid }
  - { host: [m2, m3], run: zkServer.sh start }
  - { as: symptom, host: m1, run: zkServer.sh start, exit: 1 }
  - host: m1
    run: zkServer.sh start-foreground
    exit: 2
    expect: { stdout: { contains: myid file is missing } }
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
