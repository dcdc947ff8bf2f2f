# yaml-language-server: $schema=../../schemas/scenario.json
name: a NameNode was down for so long that the edits it needs have been purged
exercise:
  message: "There appears to be a gap in the edit log.  We expected txid 1, but got txid 3."
  task: "The NameNode on m2 is standby again."
  hints:
    - "Read the log of the NameNode on m2."
    - "Who else knows what the missing edits have changed?"
  reason: "A NameNode loads its last fsimage and then all later edits from the JournalNodes. Old edits are deleted there. They are missing if the NameNode was off for too long, or if somebody removed files by hand."
  fix: "Save a new fsimage on the active NameNode, copy it with `hdfs namenode -bootstrapStandby`, and start the NameNode."
  zh:
    task: "让 m2 上的 NameNode 重新处于 standby 状态。"
    hints:
      - "阅读 m2 上 NameNode 的日志。"
      - "还有谁知道缺失的 edits 改变了什么？"
    reason: "NameNode 先加载最近的 fsimage，再从 JournalNode 读取之后的全部编辑日志，而旧的日志会被删除。如果 NameNode 停机太久，或者有人手动删除了文件，就会缺少日志。"
    fix: "在 active NameNode 上保存新的 fsimage，用 hdfs namenode -bootstrapStandby 复制它，然后启动 NameNode。"
cluster: ../ha-hdfs/cluster.yaml
timeline:
  - { host: m2, run: hdfs --daemon stop namenode }
  - { host: m1, run: hdfs dfsadmin -rollEdits && hdfs dfsadmin -rollEdits }
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - { host: all, run: rm /root/journalnode/data/hdfs-cluster/current/edits_0000000000000000001-* }
  - { host: m2, run: hdfs --daemon start namenode, exit: any }
  - expect:
      {
        log: NameNode,
        host: m2,
        contains: "There appears to be a gap in the edit log.  We expected txid 1, but got txid 3.",
      }
    within: 5s
  - { as: symptom, host: m2, run: jps }
  - as: fix
    host: m2
    run: |
      hdfs dfsadmin -fs hdfs://m1:9000 -safemode enter
      hdfs dfsadmin -fs hdfs://m1:9000 -saveNamespace
      hdfs dfsadmin -fs hdfs://m1:9000 -safemode leave
      hdfs namenode -bootstrapStandby -force
      hdfs --daemon start namenode
  - { wait: 5s }
eventually:
  - goal: "The NameNode on m2 is standby"
    zh: "m2 上的 NameNode 为 standby"
    holds: { role: NameNode, host: m2, is: standby }
  - keep: "The file /orders can still be read"
    zh: "文件 /orders 仍然可以读取"
    holds:
      - { hdfs: /orders, length: 11 }
      - { host: m1, run: timeout 30 hdfs dfs -cat /orders, expect: { contains: order 4711 } }
