# yaml-language-server: $schema=../../schemas/scenario.json
name: a NameNode aborts because a majority of JournalNodes is down
exercise:
  message: "Got too many exceptions to achieve quorum size 2/3."
  task: "One NameNode is active."
  hints:
    - "Which JournalNodes run? `jps` shows it on each host."
  reason: "An edit counts when most JournalNodes have stored it. An active NameNode that cannot reach most of them ends, and no other can take over. The lines behind the message give the reason of each JournalNode: with `Connection refused`, it does not run."
  fix: "Start the JournalNodes, and then the NameNodes that have ended."
  zh:
    task: "让一个 NameNode 处于 active 状态。"
    hints:
      - "哪些 JournalNode 在运行？在每台主机上用 jps 查看。"
    reason: "一条编辑日志要由多数 JournalNode 保存才算成功。连不上多数 JournalNode 的 active NameNode 会退出，其他 NameNode 也无法接替。这条消息后面的几行写有每个 JournalNode 的原因：Connection refused 表示它没有运行。"
    fix: "先启动 JournalNode，再启动已经退出的 NameNode。"
cluster: ../ha-hdfs/cluster.yaml
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - { let: { old: active NameNode } }
  - { host: [m2, m3], run: hdfs --daemon stop journalnode }
  - { host: m3, run: timeout 10 hdfs dfs -mkdir /reports, exit: 124 }
  - expect:
      log: NameNode
      host: old
      contains: "Got too many exceptions to achieve quorum size 2/3."
  - { as: symptom, host: m3, run: hdfs haadmin -getAllServiceState, exit: any }
  - { as: fix, host: [m2, m3], run: hdfs --daemon start journalnode }
  - { host: [m1, m2], run: hdfs --daemon start namenode }
  - { wait: 10s }
eventually:
  - goal: "One NameNode is active"
    zh: "有一个 NameNode 处于 active 状态"
    holds: { count: active NameNode, is: 1 }
  - goal: "The file /orders can be read"
    zh: "文件 /orders 可以读取"
    holds:
      - { hdfs: /orders, length: 11 }
      - { host: m1, run: timeout 30 hdfs dfs -cat /orders, expect: { contains: order 4711 } }
