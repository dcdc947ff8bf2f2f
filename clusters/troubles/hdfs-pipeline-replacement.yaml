# yaml-language-server: $schema=../../schemas/scenario.json
name: an append fails, because no other DataNode is there
exercise:
  message: "Failed to replace a bad datanode on the existing pipeline due to no more good datanodes being available to try."
  task: "A line is appended to /orders.log. The DataNode on m3 stays off: its disk is being replaced."
  hints:
    - "The message names a key of hdfs-site.xml."
  reason: "A client that appends replaces a DataNode that does not answer. This cluster has three DataNodes for three replicas, so there is none to take its place."
  cure: "If the DataNode cannot start and there are only three, close the file with `hdfs debug recoverLease`, and set dfs.client.block.write.replace-datanode-on-failure.policy to NEVER for the clients."
  zh:
    task: "向 /orders.log 追加一行。m3 上的 DataNode 正在更换磁盘，不要启动它。"
    hints:
      - "错误消息里有 hdfs-site.xml 的一个配置项。"
    reason: "追加数据的客户端会替换没有回答的 DataNode。这个集群有三个 DataNode 和三个副本，没有可以替换的节点。"
    cure: "启动该 DataNode。在只有三个 DataNode 的集群中，把客户端的 dfs.client.block.write.replace-datanode-on-failure.policy 设为 NEVER。"
cluster: ../ha-hdfs/cluster.yaml
timeline:
  - { host: m1, run: hdfs dfs -put /etc/hosts /orders.log }
  - { host: m3, run: hdfs --daemon stop datanode }
  - as: symptom
    host: m1
    run: echo first | hdfs dfs -appendToFile - /orders.log
    exit: 1
    within: 60s
    expect:
      output:
        contains: Failed to replace a bad datanode on the existing pipeline due to no more good datanodes being available to try.
  - as: cure
    host: m1
    run: |
      hdfs debug recoverLease -path /orders.log -retries 5
      echo second | hdfs dfs -D dfs.client.block.write.replace-datanode-on-failure.policy=NEVER -appendToFile - /orders.log
eventually:
  - goal: "/orders.log has one more line"
    zh: "/orders.log 多了一行"
    holds:
      - {
          host: m1,
          run: "test $(timeout 60 hdfs dfs -cat /orders.log | wc -l) -gt $(wc -l < /etc/hosts)",
        }
  - keep: "Its old lines are still there"
    zh: "它原有的行仍然存在"
    holds:
      - { host: m1, run: "timeout 60 hdfs dfs -cat /orders.log", expect: { contains: "localhost" } }
  - keep: "The DataNode on m3 stays off"
    zh: "m3 上的 DataNode 保持关闭"
    holds: { process: DataNode, host: m3, is: gone }
