# yaml-language-server: $schema=../../schemas/scenario.json
name: a NameNode aborts on a log roll because its directory was deleted
exercise:
  message: "too few journals successfully started"
  task: "The NameNode on m1 is a standby."
  hints:
    - "Read the log of the NameNode on m1."
    - "The NameNode on m2 has everything that m1 needs."
  reason: "The files in dfs.namenode.name.dir were deleted, or their disk has failed. The NameNode still writes to its open edit log, and notices the loss only when it starts the next segment."
  fix: "Make sure that the other NameNode is active. Copy its image with `hdfs namenode -bootstrapStandby`, and start the NameNode. Do not format: that creates a new, empty file system."
  zh:
    task: "让 m1 上的 NameNode 成为 standby。"
    hints:
      - "阅读 m1 上 NameNode 的日志。"
      - "m2 上的 NameNode 拥有 m1 需要的全部数据。"
    reason: "dfs.namenode.name.dir 中的文件被删除了，或者所在的磁盘坏了。NameNode 仍在写已经打开的编辑日志，直到开始下一个日志段时才发现。"
    fix: "先确认另一个 NameNode 是 active。用 hdfs namenode -bootstrapStandby 复制它的镜像，再启动 NameNode。不要格式化，那会创建一个新的空文件系统。"
cluster: ../ha-hdfs/cluster.yaml
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - host: m1
    run: |
      hdfs haadmin -failover nn2 nn1
      rm -r /root/hdfs/namenode/current
      hdfs dfsadmin -rollEdits
  - expect: { log: NameNode, host: m1, contains: too few journals successfully started }
  - { as: symptom, host: m1, run: jps }
  - as: fix
    host: m1
    run: |
      hdfs namenode -bootstrapStandby
      hdfs --daemon start namenode
  - { wait: 10s }
eventually:
  - goal: "The NameNode on m1 is standby"
    zh: "m1 上的 NameNode 为 standby"
    holds: { role: NameNode, host: m1, is: standby }
  - keep: "The file /orders can still be read"
    zh: "文件 /orders 仍然可以读取"
    holds:
      - { hdfs: /orders, length: 11 }
      - { host: m1, run: timeout 30 hdfs dfs -cat /orders, expect: { contains: order 4711 } }
