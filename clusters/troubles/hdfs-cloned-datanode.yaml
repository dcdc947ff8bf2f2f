# yaml-language-server: $schema=../../schemas/scenario.json
name: a DataNode exits because another DataNode is a clone of it
exercise:
  message: "is expected to serve this storage."
  task: "A DataNode serves on each of the three hosts."
  hints:
    - "Read the log of the DataNode on m2."
    - "Compare /root/hdfs/datanode/current/VERSION on m2 and m3."
  reason: "Two DataNodes have the same datanodeUuid. In the exercise, the virtual machine m3 was cloned from m2 when HDFS had run there already. The NameNode takes the second one for the first one at a new address, and sends the first one away."
  fix: "On the clone, stop the DataNode, remove its data directory, and start it: it gets an id of its own. Then start the other one. Before you clone a machine, remove this directory."
  zh:
    task: "让三台主机上各有一个 DataNode 提供服务。"
    hints:
      - "查看 m2 上 DataNode 的日志。"
      - "比较 m2 和 m3 上的 /root/hdfs/datanode/current/VERSION。"
    reason: "两个 DataNode 的 datanodeUuid 相同。练习中的虚拟机 m3 是从 m2 克隆的，而当时 m2 上已经运行过 HDFS。NameNode 以为是第一个 DataNode 换了地址，所以拒绝了原来的那一个。"
    fix: "在克隆机上停止 DataNode，删除它的数据目录，再启动，它会得到自己的标识。然后启动另一个。克隆虚拟机之前，应该先删除这个目录。"
cluster: ../ha-hdfs/cluster.yaml
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - { host: m3, run: hdfs --daemon stop datanode }
  - host: m3
    run: |
      rm -r /root/hdfs/datanode
      scp -r m2:/root/hdfs/datanode /root/hdfs/
      hdfs --daemon start datanode
  - expect: { log: DataNode, host: m2, contains: is expected to serve this storage. }
    within: 10s
  - { expect: { process: DataNode, host: m2, is: gone }, within: 5s }
  - { as: symptom, host: m2, run: jps }
  - as: fix
    host: m3
    run: |
      hdfs --daemon stop datanode
      rm -r /root/hdfs/datanode
      hdfs --daemon start datanode
  - { host: m2, run: hdfs --daemon start datanode }
  - { wait: 15s }
eventually:
  - goal: "A DataNode serves on each host"
    zh: "每台主机上都有 DataNode 提供服务"
    holds: { role: DataNode, host: [m1, m2, m3], is: serving }
  - keep: "The file /orders can still be read"
    zh: "文件 /orders 仍然可以读取"
    holds:
      - { hdfs: /orders, length: 11 }
      - { host: m1, run: timeout 30 hdfs dfs -cat /orders, expect: { contains: order 4711 } }
