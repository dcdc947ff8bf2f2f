# yaml-language-server: $schema=../../schemas/scenario.json
name: zkServer.sh status reports that ZooKeeper is probably not running
exercise:
  message: "Error contacting service. It is probably not running."
  task: "`zkServer.sh status` on m1 reports a mode."
  hints:
    - "`jps` shows that the server runs. How many servers are a majority of three?"
  reason: "The server has ended, or it runs without a quorum: more than half of the servers are needed to elect a leader. Until then it answers nobody, and `status` cannot tell the difference."
  fix: "Look with `jps` whether it runs, and read its log if not. Start the other servers."
  zh:
    task: "让 m1 上的 zkServer.sh status 显示角色。"
    hints:
      - "jps 显示服务器在运行。三台服务器的多数是几台？"
    reason: "服务器已经退出，或者在运行但没有达到法定人数：选举领导者需要超过半数的服务器。在此之前它不应答任何请求，status 无法区分这两种情况。"
    fix: "用 jps 查看它是否在运行，否则阅读它的日志。启动其他服务器。"
cluster: ../zk-ensemble/cluster.yaml
start: configured
timeline:
  - { host: m1, run: zkServer.sh start }
  - as: symptom
    host: m1
    run: zkServer.sh status
    exit: 1
    expect: { output: { contains: Error contacting service. It is probably not running. } }
  - { as: fix, host: [m2, m3], run: zkServer.sh start }
  - { wait: 2s }
eventually:
  - goal: "The server on m1 is a leader or a follower"
    zh: "m1 上的服务器是 leader 或 follower"
    holds: { role: QuorumPeerMain, host: m1, is: <leader|follower> }
  - keep: "The ensemble still has three members"
    zh: "集群仍有三个成员"
    holds:
      - host: m1
        run: "grep -c '^server' /root/zookeeper-3.8.4/conf/zoo.cfg"
        expect: { contains: "3" }
