# yaml-language-server: $schema=../../schemas/scenario.json
name: myid cannot be written because the data directory does not exist
exercise:
  message: "bash: /root/zookeeper-3.8.4/data/myid: No such file or directory"
  task: "The ZooKeeper server on m1 runs."
  hints:
    - "`ls /root/zookeeper-3.8.4` shows what is there."
  reason: "A redirection creates a file, but not its directory. ZooKeeper's archive has no data directory, and many guides leave out the step that creates it."
  fix: "Create the directory that `dataDir` in zoo.cfg names, with `mkdir -p`. Then write the number of the server into myid there."
  zh:
    task: "让 m1 上的 ZooKeeper 服务器运行起来。"
    hints:
      - "ls /root/zookeeper-3.8.4 显示目录里有什么。"
    reason: "重定向会创建文件，但不会创建它所在的目录。ZooKeeper 的压缩包里没有数据目录，许多教程漏掉了创建目录这一步。"
    fix: "用 mkdir -p 创建 zoo.cfg 中 dataDir 指定的目录，再把服务器编号写入其中的 myid。"
cluster: ../zk-ensemble/cluster.yaml
start: configured
timeline:
  - { host: m1, run: rm -r /root/zookeeper-3.8.4/data }
  - { host: [m2, m3], run: zkServer.sh start }
  - as: symptom
    host: m1
    run: echo 1 >> /root/zookeeper-3.8.4/data/myid
    exit: 1
    expect:
      { stderr: { contains: "bash: /root/zookeeper-3.8.4/data/myid: No such file or directory" } }
  - as: fix
    host: m1
    run: |
      mkdir -p /root/zookeeper-3.8.4/data
      echo 1 > /root/zookeeper-3.8.4/data/myid
      zkServer.sh start
  - { wait: 3s }
eventually:
  - goal: "The server on m1 is one of three members"
    zh: "m1 上的服务器是三个成员之一"
    holds:
      - { role: QuorumPeerMain, host: m1, is: <leader|follower> }
      - { count: follower QuorumPeerMain, is: 2 }
