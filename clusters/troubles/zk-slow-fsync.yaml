# yaml-language-server: $schema=../../schemas/scenario.json
name: a slow disk delays a ZooKeeper server's fsync
exercise:
  message: "fsync-ing the write ahead log in"
  task: "The server on m3 serves with a log on another disk: /root/fast stands for one."
  hints:
    - "`dataLogDir` in zoo.cfg says where the log is."
  reason: "A server acknowledges a write only after an fsync of its log. Other programs keep that disk busy, such as a DataNode, or it is failing. An fsync that takes longer than syncLimit ticks throws the server out of the ensemble, and sessions expire."
  fix: "Give the log a disk of its own with dataLogDir, and move the files log.* there. Measure a disk with `dd if=/dev/zero of=FILE bs=512 count=100 oflag=dsync`."
  zh:
    task: "让 m3 上的服务器把日志放在另一块磁盘上并提供服务：用 /root/fast 代表这块磁盘。"
    hints:
      - "zoo.cfg 中的 dataLogDir 指定日志的位置。"
    reason: "服务器只有在日志 fsync 之后才确认写入。其他程序（例如 DataNode）占用了这块磁盘，或者磁盘即将损坏。fsync 超过 syncLimit 个 tick 时，服务器会被移出集群，会话也会过期。"
    fix: "用 dataLogDir 给日志一块单独的磁盘，并把 log.* 文件移过去。可用 dd if=/dev/zero of=FILE bs=512 count=100 oflag=dsync 测量磁盘。"
cluster: ../zk-ensemble/cluster.yaml
timeline:
  - { fault: disk, host: m3, is: slow, factor: 1000, as: busy }
  - { host: m1, run: zkCli.sh create /app hello, within: 10s }
  - expect: { log: QuorumPeerMain, host: m3, contains: fsync-ing the write ahead log in }
    within: 30s
  - heal: busy
  - as: symptom
    host: m3
    run: 'grep -hE "WARN|ERROR|FATAL" /root/zookeeper-3.8.4/logs/*.out | tail -n 1'
  - as: fix
    host: m3
    run: |
      zkServer.sh stop
      mkdir -p /root/fast/version-2
      mv /root/zookeeper-3.8.4/data/version-2/log.* /root/fast/version-2/
      echo dataLogDir=/root/fast >> /root/zookeeper-3.8.4/conf/zoo.cfg
      zkServer.sh start
  - { wait: 3s }
eventually:
  - goal: "The server on m3 writes its log to /root/fast"
    zh: "m3 上的服务器把日志写入 /root/fast"
    holds:
      - { file: /root/fast/version-2, host: m3, exists: true }
      - host: m3
        run: zkCli.sh create -s /checked just-checked && sleep 1 && grep -r just-checked /root/fast
  - keep: "The server on m3 is a member"
    zh: "m3 上的服务器仍是成员"
    holds: { role: QuorumPeerMain, host: m3, is: <leader|follower> }
  - keep: "The ensemble still has /app"
    zh: "集群中仍然有 /app"
    holds: { znode: /app, is: hello }
