# yaml-language-server: $schema=../../schemas/scenario.json
name: a ZooKeeper server rejects an invalid configuration
exercise:
  message: "Invalid config, exiting abnormally"
  task: "The ZooKeeper server on m1 runs again."
  hints:
    - "`zkServer.sh start-foreground` shows the reason."
  reason: "ZooKeeper cannot read or accept its configuration. The lines below the message name the cause, such as `2s` for tickTime, which must be a number of milliseconds."
  fix: "Correct the value in zoo.cfg, and start the server."
  zh:
    task: "让 m1 上的 ZooKeeper 服务器重新运行。"
    hints:
      - "zkServer.sh start-foreground 会显示原因。"
    reason: "ZooKeeper 无法读取或不接受它的配置。消息下面的几行说明原因，例如 tickTime 写成了 2s，而它必须是毫秒数。"
    fix: "改正 zoo.cfg 中的值，然后启动服务器。"
cluster: ../zk-ensemble/cluster.yaml
start: configured
timeline:
  - { host: [m2, m3], run: zkServer.sh start }
  - { host: m1, run: "sed -i 's/tickTime=2000/tickTime=2s/' /root/zookeeper-3.8.4/conf/zoo.cfg" }
  - { as: symptom, host: m1, run: zkServer.sh start, exit: 1 }
  - host: m1
    run: zkServer.sh start-foreground
    exit: 2
    expect:
      { output: { contains: ["Invalid config, exiting abnormally", 'For input string: "2s"'] } }
  - as: fix
    host: m1
    run: |
      sed -i 's/tickTime=2s/tickTime=2000/' /root/zookeeper-3.8.4/conf/zoo.cfg
      zkServer.sh start
  - { wait: 3s }
eventually:
  - goal: "The server on m1 is one of three members"
    zh: "m1 上的服务器是三个成员之一"
    holds:
      - { role: QuorumPeerMain, host: m1, is: <leader|follower> }
      - { count: follower QuorumPeerMain, is: 2 }
