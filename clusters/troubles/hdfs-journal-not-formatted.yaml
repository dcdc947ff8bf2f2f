# yaml-language-server: $schema=../../schemas/scenario.json
name: a JournalNode is unformatted after losing its disk
exercise:
  message: "not formatted ; journal id: hdfs-cluster"
  task: "The JournalNode on m3 stores edits again."
  hints:
    - "Look at /root/journalnode/data/hdfs-cluster/current, and compare it with m1."
    - "`hdfs dfsadmin -rollEdits` starts a new segment."
  reason: "The directory of the JournalNode is empty. No command formats a single JournalNode."
  fix: "Copy the VERSION file from another JournalNode, and restart this one. The next segment includes it."
  zh:
    task: "让 m3 上的 JournalNode 重新保存编辑日志。"
    hints:
      - "查看 /root/journalnode/data/hdfs-cluster/current，并与 m1 比较。"
      - "用 hdfs dfsadmin -rollEdits 开始新的日志段。"
    reason: "JournalNode 的目录是空的，而没有命令可以单独格式化一个 JournalNode。"
    fix: "从另一个 JournalNode 复制 VERSION 文件并重启。从下一个日志段开始它就会参与。"
cluster: ../ha-hdfs/cluster.yaml
without: { invariant: journalnode/epochs-grow, because: an empty disk forgets what it promised }
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - { host: m3, run: hdfs --daemon stop journalnode }
  - { host: m3, run: rm -rf /root/journalnode/data }
  - { host: m3, run: hdfs --daemon start journalnode }
  - { host: m3, run: hdfs dfsadmin -rollEdits }
  - expect: { log: JournalNode, host: m3, contains: "not formatted ; journal id: hdfs-cluster" }
    within: 5s
  - as: symptom
    host: m1
    run: 'grep -hE "WARN|ERROR|FATAL" /root/hadoop-3.3.6/logs/*-namenode-*.log | tail -n 1'
  - as: fix
    host: m3
    run: |
      hdfs --daemon stop journalnode
      mkdir -p /root/journalnode/data/hdfs-cluster/current
      scp m1:/root/journalnode/data/hdfs-cluster/current/VERSION /root/journalnode/data/hdfs-cluster/current
      hdfs --daemon start journalnode
      hdfs dfsadmin -rollEdits
      hdfs dfsadmin -rollEdits
  - { wait: 2s }
eventually:
  - goal: "The JournalNode on m3 stores new edits"
    zh: "m3 上的 JournalNode 保存新的 edits"
    holds:
      - host: m1
        run: "timeout 30 hdfs dfsadmin -rollEdits && timeout 30 hdfs dfsadmin -rollEdits && sleep 2"
      - { event: journalnode/segment-started, host: m3, since: symptom }
  - keep: "The file /orders can still be read"
    zh: "文件 /orders 仍然可以读取"
    holds:
      - { hdfs: /orders, length: 11 }
      - { host: m1, run: timeout 30 hdfs dfs -cat /orders, expect: { contains: order 4711 } }
