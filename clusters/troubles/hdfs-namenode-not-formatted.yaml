# yaml-language-server: $schema=../../schemas/scenario.json
name: an unformatted NameNode fails to start
exercise:
  message: "NameNode is not formatted."
  task: "The NameNode on m2 runs as standby."
  hints:
    - "Read the log of the NameNode on m2."
    - "The NameNode on m1 has everything that m2 needs."
  reason: "The directory of the NameNode is empty: it was never formatted, or the disk was replaced."
  fix: "Copy the data of the other NameNode with `hdfs namenode -bootstrapStandby`, and start it. `-format` is only for a new cluster, and would destroy this one."
  zh:
    task: "让 m2 上的 NameNode 以 standby 状态运行。"
    hints:
      - "阅读 m2 上 NameNode 的日志。"
      - "m1 上的 NameNode 拥有 m2 需要的全部数据。"
    reason: "NameNode 的目录是空的：从未格式化，或者换了磁盘。"
    fix: "用 hdfs namenode -bootstrapStandby 复制另一个 NameNode 的数据，然后启动。-format 只用于新集群，会毁掉现有的集群。"
cluster: ../ha-hdfs/cluster.yaml
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - { host: m1, run: hdfs haadmin -failover nn2 nn1, exit: any }
  - { host: m2, run: hdfs --daemon stop namenode }
  - { host: m2, run: "rm -rf /root/hdfs/namenode; mkdir -p /root/hdfs/namenode" }
  - { host: m2, run: hdfs --daemon start namenode, exit: any }
  - { expect: { log: NameNode, host: m2, contains: NameNode is not formatted. }, within: 10s }
  - { expect: { process: NameNode, host: m2, is: gone }, within: 10s }
  - { as: symptom, host: m2, run: jps }
  - as: fix
    host: m2
    run: |
      hdfs namenode -bootstrapStandby
      hdfs --daemon start namenode
  - { wait: 10s }
eventually:
  - goal: "The NameNode on m2 is standby"
    zh: "m2 上的 NameNode 为 standby"
    holds: { role: NameNode, host: m2, is: standby }
  - keep: "The file /orders can still be read"
    zh: "文件 /orders 仍然可以读取"
    holds:
      - { hdfs: /orders, length: 11 }
      - { host: m1, run: timeout 30 hdfs dfs -cat /orders, expect: { contains: order 4711 } }
