# yaml-language-server: $schema=../../schemas/scenario.json
name: HDFS stays in safe mode because blocks are missing
exercise:
  message: "Name node is in safe mode."
  task: "The NameNode on m1 leaves safe mode, and its files can be read."
  hints:
    - "`hdfs dfsadmin -safemode get` shows the state, and the log of the NameNode shows what it waits for."
  reason: "After a start, a NameNode is read-only until the DataNodes have reported 99.9% of the blocks. If it stays so, DataNodes are missing or have lost blocks."
  fix: "`hdfs dfsadmin -report` shows the DataNodes, and `hdfs fsck /` the files that lack blocks. Start the missing DataNodes, and wait: safe mode ends 30 s after the last block that was needed. `hdfs dfsadmin -safemode leave` is for blocks that are lost for good."
  zh:
    task: "m1 上的 NameNode 退出安全模式，并且其中的文件可以读取。"
    hints:
      - "hdfs dfsadmin -safemode get 显示状态，NameNode 的日志说明它在等待什么。"
    reason: "NameNode 启动后是只读的，直到 DataNode 汇报了 99.9% 的数据块。如果一直如此，说明有 DataNode 缺席或丢失了数据块。"
    fix: "hdfs dfsadmin -report 显示 DataNode，hdfs fsck / 显示缺少数据块的文件。启动缺席的 DataNode 并等待：所需的数据块到齐 30 秒后，安全模式结束。只有数据块确实永久丢失时，才使用 hdfs dfsadmin -safemode leave。"
cluster: ../ha-hdfs/cluster.yaml
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - { host: m1, run: hdfs dfs -put /etc/hosts / && hdfs dfsadmin -rollEdits }
  - { host: all, run: hdfs --daemon stop datanode }
  - { host: [m2, m1], run: hdfs --daemon stop namenode }
  - { host: m1, run: hdfs --daemon start namenode }
  - { expect: { role: NameNode, host: m1, is: active }, within: 30s }
  - as: symptom
    host: m1
    run: hdfs dfs -mkdir /reports
    exit: 1
    expect: { output: { contains: Name node is in safe mode. } }
  - { as: fix, host: all, run: hdfs --daemon start datanode }
  - { wait: 40s }
eventually:
  - goal: "The NameNode on m1 has left safe mode, and /orders can be read"
    zh: "m1 上的 NameNode 已退出安全模式，并且 /orders 可以读取"
    holds:
      - { count: serving DataNode, is: at least 1 }
      - host: m1
        run: timeout 30 hdfs dfsadmin -fs hdfs://m1:9000 -safemode get
        expect: { contains: OFF }
      - { hdfs: /orders, length: 11 }
      - { host: m1, run: timeout 30 hdfs dfs -cat /orders, expect: { contains: order 4711 } }
