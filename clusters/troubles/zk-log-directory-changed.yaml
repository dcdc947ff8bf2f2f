# yaml-language-server: $schema=../../schemas/scenario.json
name: a ZooKeeper server fails to start after dataLogDir is set without moving the logs
exercise:
  message: "Snapshot directory has log files. Check if dataLogDir and dataDir configuration is correct."
  task: "The ZooKeeper server on m3 runs again, with its logs in /root/txlog."
  hints:
    - "Read the log of the server on m3."
    - "Where are the files log.* now?"
  reason: "The server would not find its newest transactions in the new directory, so it refuses to start. It does the same if the two properties are swapped."
  fix: "Move the files log.* from dataDir/version-2 to dataLogDir/version-2. Do not delete them."
  zh:
    task: "让 m3 上的 ZooKeeper 服务器重新运行，日志放在 /root/txlog。"
    hints:
      - "查看 m3 上 服务器 的日志。"
      - "log.* 文件现在在哪里？"
    reason: "服务器在新目录中找不到最新的事务，所以拒绝启动。两个配置项写反时也是如此。"
    fix: "把 log.* 文件从 dataDir/version-2 移到 dataLogDir/version-2。不要删除它们。"
cluster: ../zk-ensemble/cluster.yaml
timeline:
  - { host: m3, run: zkCli.sh create /app hello, within: 5s }
  - host: m3
    run: |
      echo dataLogDir=/root/txlog >> /root/zookeeper-3.8.4/conf/zoo.cfg
      zkServer.sh restart
    exit: 1
  - expect:
      log: QuorumPeerMain
      host: m3
      contains: Snapshot directory has log files. Check if dataLogDir and dataDir configuration is correct.
  - { as: symptom, host: m3, run: zkServer.sh status, exit: any }
  - as: fix
    host: m3
    run: |
      mv /root/zookeeper-3.8.4/data/version-2/log.* /root/txlog/version-2/
      zkServer.sh start
  - { wait: 3s }
eventually:
  - goal: "The server on m3 is one of three members"
    zh: "m3 上的服务器是三个成员之一"
    holds:
      - { role: QuorumPeerMain, host: m3, is: <leader|follower> }
      - { count: follower QuorumPeerMain, is: 2 }
  - goal: "It writes its log to /root/txlog"
    zh: "它把日志写入 /root/txlog"
    holds:
      - { file: /root/txlog/version-2, host: m3, exists: true }
      - host: m3
        run: zkCli.sh create -s /checked just-checked && sleep 1 && grep -r just-checked /root/txlog
  - keep: "The ensemble still has /app"
    zh: "集群中仍然有 /app"
    holds: { znode: /app, is: hello }
