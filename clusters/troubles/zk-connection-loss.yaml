# yaml-language-server: $schema=../../schemas/scenario.json
name: a ZooKeeper client loses its connection
exercise:
  message: "KeeperErrorCode = ConnectionLoss for /"
  task: "`zkCli.sh ls /` works on m1."
  hints:
    - "Without `-server`, the client asks localhost. Does a server run there?"
  reason: "No server answers at the address that the client uses: the server is stopped, has no quorum, or the port is wrong. Without `-server`, zkCli.sh asks localhost."
  fix: "Start the server. Until then, clients can name the others: `zkCli.sh -server HOST:2181,HOST:2181`."
  zh:
    task: "让 m1 上的 zkCli.sh ls / 正常工作。"
    hints:
      - "不带 -server 时客户端连接 localhost。那里有服务器在运行吗？"
    reason: "客户端使用的地址没有服务器应答：服务器停止了，没有达到法定人数，或者端口写错了。不加 -server 时，zkCli.sh 连接 localhost。"
    fix: "启动服务器，或者指定其他服务器：zkCli.sh -server HOST:2181,HOST:2181。"
cluster: ../zk-ensemble/cluster.yaml
timeline:
  - { host: m1, run: zkCli.sh create /orders 1 }
  - { host: m1, run: zkServer.sh stop }
  - as: symptom
    host: m1
    run: zkCli.sh ls /
    exit: 1
    expect: { output: { contains: KeeperErrorCode = ConnectionLoss for / } }
  - { as: fix, host: m1, run: zkServer.sh start }
  - { wait: 2s }
eventually:
  - goal: "`zkCli.sh ls /` works on m1"
    zh: "在 m1 上 zkCli.sh ls / 可以执行"
    holds: { host: m1, run: "zkCli.sh ls /", expect: { contains: orders } }
  - goal: "The server on m1 is one of three members"
    zh: "m1 上的服务器是三个成员之一"
    holds:
      - { role: QuorumPeerMain, host: m1, is: <leader|follower> }
      - { count: follower QuorumPeerMain, is: 2 }
  - keep: "The ensemble still has /orders"
    zh: "集群中仍然有 /orders"
    holds: { znode: /orders, is: 1 }
