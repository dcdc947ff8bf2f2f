# yaml-language-server: $schema=../../schemas/scenario.json
name: a ZooKeeper server cannot bind to its own address
exercise:
  message: "Exception while listening to address"
  task: "The ZooKeeper server on m3 serves again."
  hints:
    - "Read the log of the server on m3."
    - "Look at the line server.3 in zoo.cfg on m3."
  reason: "A server listens at the host of its own line in zoo.cfg. `Unresolved address`: that name does not resolve. `Cannot assign requested address`: the address is not on this host, as with the public address of a cloud machine, or myid is that of another server. After three attempts the server exits with status 14."
  fix: "Correct the name or myid. Behind NAT, set quorumListenOnAllIPs=true."
  zh:
    task: "让 m3 上的 ZooKeeper 服务器重新提供服务。"
    hints:
      - "查看 m3 上 服务器 的日志。"
      - "查看 m3 上 zoo.cfg 中的 server.3 一行。"
    reason: "服务器在 zoo.cfg 中自己那一行的主机地址上监听。Unresolved address 表示该名称无法解析。Cannot assign requested address 表示该地址不属于本机，例如云主机的公网地址，或者 myid 是另一台服务器的。尝试三次后，服务器以退出码 14 结束。"
    fix: "改正名称或 myid。位于 NAT 之后时，设置 quorumListenOnAllIPs=true。"
cluster: ../zk-ensemble/cluster.yaml
timeline:
  - { host: m1, run: zkCli.sh create /orders 1 }
  - host: m3
    run: |
      sed -i 's/=m3:/=zk3:/' /root/zookeeper-3.8.4/conf/zoo.cfg
      zkServer.sh restart
  - { wait: 3s }
  - expect: { log: QuorumPeerMain, host: m3, contains: Exception while listening to address }
  - { as: symptom, host: m3, run: zkServer.sh status, exit: any }
  - as: fix
    host: m3
    run: |
      sed -i 's/=zk3:/=m3:/' /root/zookeeper-3.8.4/conf/zoo.cfg
      zkServer.sh start
  - { wait: 3s }
eventually:
  - goal: "The server on m3 is one of three members"
    zh: "m3 上的服务器是三个成员之一"
    holds:
      - { role: QuorumPeerMain, host: m3, is: <leader|follower> }
      - { count: follower QuorumPeerMain, is: 2 }
  - keep: "The ensemble still has /orders"
    zh: "集群中仍然有 /orders"
    holds: { znode: /orders, is: 1 }
