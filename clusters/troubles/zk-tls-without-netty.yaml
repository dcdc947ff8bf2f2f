# yaml-language-server: $schema=../../schemas/scenario.json
name: secureClientPort does not work without Netty
exercise:
  message: "SSL isn't supported in NIOServerCnxn"
  task: "The ZooKeeper server on m1 runs again, with its port for TLS."
  hints:
    - "Read the log of the server on m1."
    - "Compare zoo.cfg on m1 and m2."
  reason: "`secureClientPort` needs the connection factory of Netty. Without `serverCnxnFactory`, ZooKeeper uses NIO, which has no TLS."
  fix: "Set `serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory` in zoo.cfg, and start the server."
  zh:
    task: "让 m1 上的 ZooKeeper 服务器重新运行，并打开 TLS 端口。"
    hints:
      - "阅读 m1 上 server 的日志。"
      - "比较 m1 和 m2 上的 zoo.cfg。"
    reason: "`secureClientPort` 需要 Netty 的连接工厂。没有设置 `serverCnxnFactory` 时，ZooKeeper 使用 NIO，而 NIO 不支持 TLS。"
    fix: "在 zoo.cfg 中设置 `serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory`，然后启动服务器。"
cluster: ../zk-tls/cluster.yaml
start: configured
timeline:
  - { host: m1, run: sed -i /serverCnxnFactory/d $ZK_HOME/conf/zoo.cfg }
  - { host: [m2, m3], run: zkServer.sh start }
  - { host: m1, run: zkServer.sh start, exit: any }
  - expect: { log: QuorumPeerMain, host: m1, contains: "SSL isn't supported in NIOServerCnxn" }
    within: 2s
  - { as: symptom, host: m1, run: zkServer.sh status, exit: any }
  - as: fix
    host: m1
    run: |
      echo serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory >> $ZK_HOME/conf/zoo.cfg
      zkServer.sh start
  - { wait: 3s }
eventually:
  - goal: "The server on m1 is one of three members"
    zh: "m1 上的服务器是三个成员之一"
    holds:
      - { role: QuorumPeerMain, host: m1, is: <leader|follower> }
      - { count: follower QuorumPeerMain, is: 2 }
  - goal: "It listens at its port for TLS"
    zh: "它在 TLS 端口上监听"
    holds: { host: m1, run: "ss -ltn", expect: { contains: ":2281" } }
