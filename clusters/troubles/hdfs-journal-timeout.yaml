# yaml-language-server: $schema=../../schemas/scenario.json
name: a NameNode aborts because the JournalNodes respond too slowly
exercise:
  message: "Timed out waiting 20000ms for a quorum of nodes to respond."
  task: "One NameNode is active, and the other is standby."
  hints:
    - "Read the end of the log of the NameNode that does not answer."
  reason: "The JournalNodes did not answer for 20 s: their disks were too slow, or their JVMs collected garbage. A long pause of the NameNode itself looks the same. A NameNode that does not know whether its edits are stored ends."
  fix: "Start the NameNode again. If it happens more often, give the JournalNodes a disk of their own, and raise dfs.qjournal.write-txns.timeout.ms."
  zh:
    task: "让一个 NameNode 处于 active 状态，另一个处于 standby 状态。"
    hints:
      - "阅读没有响应的那个 NameNode 的日志末尾。"
    reason: "JournalNode 有 20 秒没有回答：磁盘太慢，或者 JVM 在做垃圾回收。NameNode 自己长时间停顿时也会这样。NameNode 不知道编辑日志是否已保存，所以退出。"
    fix: "重新启动 NameNode。如果经常发生，就让 JournalNode 使用单独的磁盘，并调高 dfs.qjournal.write-txns.timeout.ms。"
cluster: ../ha-hdfs/cluster.yaml
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - { let: { old: active NameNode } }
  - { fault: pause, process: JournalNode, host: [m2, m3], for: 25s }
  - { host: m3, run: timeout 40 hdfs dfs -mkdir /reports, within: 40s }
  - expect:
      log: NameNode
      host: old
      contains: "Timed out waiting 20000ms for a quorum of nodes to respond."
  - { as: symptom, host: m3, run: hdfs haadmin -getAllServiceState, exit: any }
  - { as: fix, host: old, run: hdfs --daemon start namenode }
  - { wait: 10s }
eventually:
  - goal: "One NameNode is active, and one is standby"
    zh: "一个 NameNode 为 active，另一个为 standby"
    holds:
      - { count: active NameNode, is: 1 }
      - { count: standby NameNode, is: 1 }
  - keep: "The file /orders can still be read"
    zh: "文件 /orders 仍然可以读取"
    holds:
      - { hdfs: /orders, length: 11 }
      - { host: m1, run: timeout 30 hdfs dfs -cat /orders, expect: { contains: order 4711 } }
