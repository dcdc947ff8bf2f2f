# yaml-language-server: $schema=../../schemas/scenario.json
name: a TLS ensemble blocks a server that does not use TLS
exercise:
  message: "Blocked insecure connection attempt"
  task: "The ZooKeeper server on m1 is a member again."
  hints:
    - "Read the log of the server on m2."
    - "Compare zoo.cfg on m1 and m2."
  reason: "The other servers use TLS between each other (`sslQuorum=true`) and refuse servers without it. The server that connects lacks this setting."
  fix: "Set `sslQuorum=true` in its zoo.cfg, and restart the server."
  zh:
    task: "让 m1 上的 ZooKeeper 服务器重新加入集群。"
    hints:
      - "阅读 m2 上 server 的日志。"
      - "比较 m1 和 m2 上的 zoo.cfg。"
    reason: "其他服务器之间使用 TLS（`sslQuorum=true`），并拒绝不使用 TLS 的服务器。发起连接的服务器缺少这个配置项。"
    fix: "在它的 zoo.cfg 中设置 `sslQuorum=true`，然后重启服务器。"
cluster: { extends: ../zk-tls/cluster.yaml, conf: { zoo.cfg: { sslQuorum: true } } }
start: configured
timeline:
  - { host: m1, run: sed -i /sslQuorum/d $ZK_HOME/conf/zoo.cfg }
  - { host: [m1, m2, m3], run: zkServer.sh start }
  - expect: { log: QuorumPeerMain, host: m2, contains: Blocked insecure connection attempt }
    within: 5s
  - { as: symptom, host: m1, run: zkServer.sh status, exit: any }
  - as: fix
    host: m1
    run: |
      echo sslQuorum=true >> $ZK_HOME/conf/zoo.cfg
      zkServer.sh restart
  - { wait: 3s }
eventually:
  - goal: "The server on m1 is one of three members"
    zh: "m1 上的服务器是三个成员之一"
    holds:
      - { role: QuorumPeerMain, host: m1, is: <leader|follower> }
      - { count: follower QuorumPeerMain, is: 2 }
  - keep: "The servers still talk TLS"
    zh: "服务器之间仍使用 TLS"
    holds: { file: /root/zookeeper-3.8.4/conf/zoo.cfg, host: [m2, m3], contains: sslQuorum=true }
