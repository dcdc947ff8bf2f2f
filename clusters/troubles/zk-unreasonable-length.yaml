# yaml-language-server: $schema=../../schemas/scenario.json
name: a znode exceeds one server's jute.maxbuffer limit
exercise:
  message: "java.io.IOException: Unreasonable length = 5088"
  task: "The ZooKeeper server on m3 serves again."
  hints:
    - "Read the log of the server on m3."
    - "Compare conf/java.env on m3 with that on m1."
  reason: "A server reads no record above twice its jute.maxbuffer, from the leader or from its own log. The servers have different limits, or the limit was lowered after a large znode was written. A session with very many ephemeral znodes makes such a record too."
  fix: "Give all servers and clients the same limit, above the length in the message: `-Djute.maxbuffer=…` in JVMFLAGS, in conf/java.env. The property has no effect in zoo.cfg."
  zh:
    task: "让 m3 上的 ZooKeeper 服务器重新提供服务。"
    hints:
      - "查看 m3 上 服务器 的日志。"
      - "比较 m3 和 m1 上的 conf/java.env。"
    reason: "无论来自 leader 还是自己的日志，服务器都不读取超过 jute.maxbuffer 两倍的记录。各服务器的上限不同，或者写入大节点之后上限被调低了。拥有大量临时节点的会话也会产生这样的记录。"
    fix: "为所有服务器和客户端设置相同且大于消息中长度的上限：在 conf/java.env 的 JVMFLAGS 中加入 -Djute.maxbuffer=…。写在 zoo.cfg 中无效。"
cluster: ../zk-ensemble/cluster.yaml
timeline:
  - host: m3
    run: |
      echo 'JVMFLAGS=-Djute.maxbuffer=2000' > /root/zookeeper-3.8.4/conf/java.env
      zkServer.sh restart
  - { wait: 2s }
  - { host: m1, run: "zkCli.sh create /big $(printf '%05000d' 0)" }
  - expect:
      { log: QuorumPeerMain, host: m3, contains: "java.io.IOException: Unreasonable length = 5088" }
    within: 5s
  - { as: symptom, host: m3, run: zkServer.sh status, exit: any }
  - as: fix
    host: m3
    run: |
      rm /root/zookeeper-3.8.4/conf/java.env
      zkServer.sh restart
  - { wait: 3s }
eventually:
  - goal: "The server on m3 is one of three members"
    zh: "m3 上的服务器是三个成员之一"
    holds:
      - { role: QuorumPeerMain, host: m3, is: <leader|follower> }
      - { count: follower QuorumPeerMain, is: 2 }
  - keep: "The ensemble still has /big"
    zh: "集群中仍有 /big"
    holds: { znode: /big, dataLength: 5000 }
