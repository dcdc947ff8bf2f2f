# yaml-language-server: $schema=../../schemas/scenario.json
name: a DataNode's cluster ID does not match the NameNode's
exercise:
  message: "Incompatible clusterIDs in /root/hdfs/datanode"
  task: "The DataNode on m3 serves again."
  hints:
    - "Read the log of the DataNode on m3."
  reason: "The NameNode was formatted again, or the disk comes from another cluster. The id in the VERSION file of the DataNode is not that of the NameNode."
  fix: "If nothing on the disk is wanted, remove the directory of the DataNode and start it. Otherwise copy the clusterID of the NameNode into its VERSION file."
  zh:
    task: "让 m3 上的 DataNode 重新提供服务。"
    hints:
      - "看看 m3 上 DataNode 的日志。"
    reason: "NameNode 被重新格式化过，或者磁盘来自另一个集群。DataNode 的 VERSION 文件中的 clusterID 与 NameNode 的不同。"
    fix: "如果磁盘上的数据都不需要，删除 DataNode 的目录再启动它；否则把 NameNode 的 clusterID 写入 DataNode 的 VERSION 文件。"
cluster: ../ha-hdfs/cluster.yaml
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - { host: m3, run: hdfs --daemon stop datanode }
  - host: m3
    run: "sed -i 's/^clusterID=.*/clusterID=CID-old/' /root/hdfs/datanode/current/VERSION"
  - { host: m3, run: hdfs --daemon start datanode }
  - expect: { log: DataNode, host: m3, contains: Incompatible clusterIDs in /root/hdfs/datanode }
    within: 15s
  - { expect: { process: DataNode, host: m3, is: gone }, within: 15s }
  - { as: symptom, host: m3, run: jps }
  - as: fix
    host: m3
    run: |
      rm -rf /root/hdfs/datanode
      hdfs --daemon start datanode
  - { wait: 10s }
eventually:
  - goal: "The DataNode on m3 serves"
    zh: "m3 上的 DataNode 提供服务"
    holds: { role: DataNode, host: m3, is: serving }
  - keep: "The file /orders can still be read"
    zh: "文件 /orders 仍然可以读取"
    holds:
      - { hdfs: /orders, length: 11 }
      - { host: m1, run: timeout 30 hdfs dfs -cat /orders, expect: { contains: order 4711 } }
