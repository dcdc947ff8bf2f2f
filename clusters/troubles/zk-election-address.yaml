# yaml-language-server: $schema=../../schemas/scenario.json
name: peers cannot reach a ZooKeeper server that listens on 127.0.1.1
exercise:
  message: "Cannot open channel to 2 at election address"
  task: "The ZooKeeper server on m2 joins the others."
  hints:
    - "`ss -ltn` on m2 shows the addresses at which the server listens."
    - "Compare /etc/hosts on m2 and m1."
  reason: "The server in the message is not reachable at port 3888. It does not run, a firewall is between, or /etc/hosts there gives its own name the address 127.0.1.1, as Debian and Ubuntu do."
  fix: "Start that server, or open the port. If its own name is the cause, write the address that the others use into its /etc/hosts, and restart it."
  zh:
    task: "让 m2 上的 ZooKeeper 服务器加入集群。"
    hints:
      - "在 m2 上用 ss -ltn 查看服务器监听的地址。"
      - "比较 m2 和 m1 上的 /etc/hosts。"
    reason: "消息中那台服务器的 3888 端口无法连接：服务器没有运行，中间有防火墙，或者它的 /etc/hosts 把本机名指向 127.0.1.1（Debian 和 Ubuntu 默认如此）。"
    fix: "启动该服务器，或者开放端口。如果原因是它的本机名，就在它的 /etc/hosts 中写上其他主机使用的地址，然后重启服务器。"
cluster: ../zk-ensemble/cluster.yaml
start: configured
timeline:
  - { host: m2, run: "sed -i 's/^192.168.0.3 m2/127.0.1.1 m2/' /etc/hosts" }
  - { host: [m2, m1, m3], run: zkServer.sh start }
  - expect:
      { log: QuorumPeerMain, host: m1, contains: Cannot open channel to 2 at election address }
    within: 5s
  - { wait: 10s }
  - { as: symptom, host: m2, run: zkServer.sh status, exit: any }
  - as: fix
    host: m2
    run: |
      sed -i 's/^127.0.1.1 m2/192.168.0.3 m2/' /etc/hosts
      zkServer.sh restart
  - { wait: 5s }
eventually:
  - goal: "The server on m2 is one of three members"
    zh: "m2 上的服务器是三个成员之一"
    holds:
      - { role: QuorumPeerMain, host: m2, is: <leader|follower> }
      - { count: follower QuorumPeerMain, is: 2 }
