# yaml-language-server: $schema=../../schemas/scenario.json
name: a file is unreadable because its only replica is on a dead host
exercise:
  message: "Could not obtain block"
  task: "`hdfs dfs -cat /orders` shows the file again."
  hints:
    - "`hdfs fsck /orders -files -blocks -locations` shows where the replicas are."
  reason: "No DataNode with a replica answers the client. In the exercise, the file has one replica, and its DataNode does not run. With dfs.replication 3, two hosts can be lost."
  fix: "Start the DataNode. Then store the file on more hosts: `hdfs dfs -setrep 3 FILE`. If the disk is lost for good, the file must come from a backup. If all DataNodes run, let the client reach their port 9866."
  zh:
    task: "让 hdfs dfs -cat /orders 重新显示文件内容。"
    hints:
      - "hdfs fsck /orders -files -blocks -locations 显示副本的位置。"
    reason: "没有一个存有副本的 DataNode 回答客户端。练习中的文件只有一个副本，而保存它的 DataNode 没有运行。如果 dfs.replication 是 3，可以承受两台主机故障。"
    fix: "启动该 DataNode，再增加副本：hdfs dfs -setrep 3 FILE。如果磁盘永久损坏，只能从备份恢复文件。如果所有 DataNode 都在运行，就让客户端能够连接它们的 9866 端口。"
cluster:
  extends: ../ha-hdfs/cluster.yaml
  conf: { hdfs-site.xml: { dfs.replication: 1 } }
timeline:
  - { host: m3, run: echo order 4711 | hdfs dfs -put - /orders }
  - { host: m3, run: hdfs --daemon stop datanode }
  - as: symptom
    host: m1
    run: hdfs dfs -cat /orders
    exit: 1
    within: 60s
    expect: { output: { contains: Could not obtain block } }
  - { as: fix, host: m3, run: hdfs --daemon start datanode }
  - { wait: 5s }
eventually:
  - goal: "/orders can be read, with its old content"
    zh: "/orders 可以读取，内容与原来相同"
    holds:
      - { role: DataNode, host: m3, is: serving }
      - { host: m1, run: timeout 30 hdfs dfs -cat /orders, expect: { contains: order 4711 } }
