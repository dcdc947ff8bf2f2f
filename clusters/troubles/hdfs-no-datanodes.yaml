# yaml-language-server: $schema=../../schemas/scenario.json
name: a write fails because no DataNode is available
exercise:
  message: |-
    could only be written to 0 of the 1 minReplication nodes. There are 0 datanode(s) running and 0 node(s) are excluded in this operation.
    could only be replicated to 0 nodes instead of minReplication (=1).
  task: "A DataNode serves on each host."
  hints:
    - "`hdfs dfsadmin -report` lists the DataNodes that the NameNode knows."
  reason: "The NameNode knows no DataNode that can take the block: none runs, none reaches the NameNode, or all are full."
  fix: "Look with `jps` whether the DataNodes run, read their logs, and start them. `hdfs dfsadmin -report` shows those that the NameNode knows."
  zh:
    task: "让每台主机上都有一个 DataNode 提供服务。"
    hints:
      - "hdfs dfsadmin -report 列出 NameNode 知道的 DataNode。"
    reason: "NameNode 找不到可以存放数据块的 DataNode：没有运行的，连不上 NameNode，或者磁盘都满了。"
    fix: "用 jps 查看 DataNode 是否在运行，阅读日志，然后启动它们。hdfs dfsadmin -report 显示 NameNode 知道的 DataNode。"
cluster: ../ha-hdfs/cluster.yaml
start: formatted
timeline:
  - { host: all, run: zkServer.sh start }
  - { host: all, run: hdfs --daemon start journalnode }
  - { host: [m1, m2], run: hdfs --daemon start namenode }
  - { host: [m1, m2], run: hdfs --daemon start zkfc }
  - { expect: { count: active NameNode, is: 1 }, within: 30s }
  - as: symptom
    host: m1
    run: hdfs dfs -put /etc/hosts /hosts
    exit: 1
    expect:
      {
        output:
          {
            contains: could only be written to 0 of the 1 minReplication nodes. There are 0 datanode(s) running and 0 node(s) are excluded in this operation.,
          },
      }
  - { as: fix, host: all, run: hdfs --daemon start datanode }
  - { wait: 10s }
eventually:
  - goal: "A DataNode serves on each host"
    zh: "每台主机上都有 DataNode 提供服务"
    holds: { role: DataNode, host: [m1, m2, m3], is: serving }
  - goal: "A client on m1 can store a file"
    zh: "m1 上的客户端可以写入文件"
    holds: { host: m1, run: "timeout 30 hdfs dfs -put -f /etc/hosts /checked" }
