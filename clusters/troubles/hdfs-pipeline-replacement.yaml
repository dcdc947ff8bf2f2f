# yaml-language-server: $schema=../../schemas/scenario.json
name: an append fails because no replacement DataNode is available
exercise:
  message: "Failed to replace a bad datanode on the existing pipeline due to no more good datanodes being available to try."
  mode: hdfs-ha/no-spare-datanode
  task: "The line `second` is appended to /orders.log. The DataNode on m3 stays off: its disk is being replaced."
  hints:
    - "The message names a key of hdfs-site.xml."
  reason: "A client that appends replaces a DataNode that does not answer. No other DataNode can take its place, as in a cluster with three DataNodes for three replicas."
  fix: "If the DataNode cannot start and there are only three, close the file with `hdfs debug recoverLease`, and set dfs.client.block.write.replace-datanode-on-failure.policy to NEVER for the clients."
  zh:
    task: "把 second 这一行追加到 /orders.log。m3 上的 DataNode 保持关闭：它的磁盘正在更换。"
    hints:
      - "错误消息里有 hdfs-site.xml 的一个配置项。"
    reason: "追加数据的客户端会替换没有回答的 DataNode。没有可以替换的节点，例如集群只有三个 DataNode，而副本数也是三。"
    fix: "启动该 DataNode。在只有三个 DataNode 的集群中，把客户端的 dfs.client.block.write.replace-datanode-on-failure.policy 设为 NEVER。"
cluster: ../ha-hdfs/cluster.yaml
timeline:
  - { host: m1, run: echo old | hdfs dfs -put - /orders.log }
  - { host: m3, run: hdfs --daemon stop datanode }
  - as: symptom
    host: m1
    run: echo second | hdfs dfs -appendToFile - /orders.log
    exit: 1
    within: 60s
    expect:
      output:
        contains: Failed to replace a bad datanode on the existing pipeline due to no more good datanodes being available to try.
  - as: fix
    host: m1
    run: |
      hdfs debug recoverLease -path /orders.log -retries 5
      echo second | hdfs dfs -D dfs.client.block.write.replace-datanode-on-failure.policy=NEVER -appendToFile - /orders.log
eventually:
  - goal: "The last line of /orders.log is `second`"
    zh: "/orders.log 的最后一行是 second"
    holds:
      - { hdfs: /orders.log, length: at least 11 }
      - host: m1
        run: timeout 60 hdfs dfs -cat /orders.log | tail -n 1
        expect: { contains: second }
  - keep: "Its first line is still there"
    zh: "它的第一行仍然在"
    holds: { host: m1, run: timeout 60 hdfs dfs -cat /orders.log, expect: { contains: old } }
  - keep: "The DataNode on m3 stays off"
    zh: "m3 上的 DataNode 保持关闭"
    holds: { process: DataNode, host: m3, is: gone }
