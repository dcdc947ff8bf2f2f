# yaml-language-server: $schema=../../schemas/scenario.json
name: a ZooKeeper server has a transaction log but no snapshot
exercise:
  message: "No snapshot found, but there are log entries. Something is broken!"
  task: "The ZooKeeper server on m3 runs again."
  hints:
    - "Read the log of the server on m3."
    - "Look at /root/zookeeper-3.8.4/data/version-2, and compare it with m1."
  reason: "The snapshots are gone, often deleted to free space, or ZooKeeper 3.4 has written none. The server refuses to start, because the log may lack its beginning."
  fix: "If the other servers run, remove dataDir/version-2 on this one and start it: it copies everything from the leader. After an upgrade from ZooKeeper 3.4, start each server once with `snapshot.trust.empty=true` in zoo.cfg."
  zh:
    task: "让 m3 上的 ZooKeeper 服务器重新运行。"
    hints:
      - "查看 m3 上 服务器 的日志。"
      - "查看 /root/zookeeper-3.8.4/data/version-2，并与 m1 比较。"
    reason: "快照不见了，常常是为了腾出空间而被删除，或者 ZooKeeper 3.4 没有写过快照。日志可能缺少开头，所以服务器拒绝启动。"
    fix: "如果其他服务器在运行，删除这台的 dataDir/version-2 再启动：它会从领导者复制全部数据。从 ZooKeeper 3.4 升级后，在 zoo.cfg 中设置 snapshot.trust.empty=true，让每台服务器这样启动一次。"
cluster: ../zk-ensemble/cluster.yaml
timeline:
  - { host: m1, run: zkCli.sh create /app hello, within: 5s }
  - { host: m3, run: zkServer.sh stop }
  - { host: m3, run: rm /root/zookeeper-3.8.4/data/version-2/snapshot.* }
  - { as: symptom, host: m3, run: zkServer.sh start, exit: 1 }
  - expect:
      {
        log: QuorumPeerMain,
        host: m3,
        contains: "No snapshot found, but there are log entries. Something is broken!",
      }
  - as: fix
    host: m3
    run: |
      rm -r /root/zookeeper-3.8.4/data/version-2
      zkServer.sh start
  - { wait: 3s }
eventually:
  - goal: "The server on m3 is one of three members"
    zh: "m3 上的服务器是三个成员之一"
    holds:
      - { role: QuorumPeerMain, host: m3, is: <leader|follower> }
      - { count: follower QuorumPeerMain, is: 2 }
  - keep: "The ensemble still has /app"
    zh: "集群中仍有 /app"
    holds: { znode: /app, is: hello }
