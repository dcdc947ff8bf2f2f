# yaml-language-server: $schema=../../schemas/scenario.json
name: the NameNode counts a DataNode and its clone as one
exercise:
  message: "is expected to serve this storage."
  task: "The NameNode lists three live DataNodes."
  hints:
    - "Read the log of the NameNode on m1."
    - "Compare /root/hdfs/datanode/current/VERSION on m2 and m3."
  reason: "Two DataNodes have the same datanodeUuid. In the exercise, the virtual machine m3 was cloned from m2 when HDFS had run there already. The NameNode takes each one for the other at a new address, so they keep replacing each other."
  fix: "On the clone, stop the DataNode, remove its data directory, and start it: it gets an id of its own. Before you clone a machine, remove this directory."
  zh:
    task: "让 NameNode 列出三个存活的 DataNode。"
    hints:
      - "查看 m1 上 NameNode 的日志。"
      - "比较 m2 和 m3 上的 /root/hdfs/datanode/current/VERSION。"
    reason: "两个 DataNode 的 datanodeUuid 相同。练习中的虚拟机 m3 是从 m2 克隆的，而当时 m2 上已经运行过 HDFS。NameNode 以为是同一个 DataNode 换了地址，所以两者不断地互相取代。"
    fix: "在克隆机上停止 DataNode，删除它的数据目录，再启动，它会得到自己的标识。克隆虚拟机之前，应该先删除这个目录。"
cluster: ../ha-hdfs/cluster.yaml
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - { host: m3, run: hdfs --daemon stop datanode }
  - host: m3
    run: |
      rm -r /root/hdfs/datanode
      scp -r m2:/root/hdfs/datanode /root/hdfs/
      hdfs --daemon start datanode
  - expect: { log: NameNode, host: m1, contains: is expected to serve this storage. }
    within: 10s
  - { expect: { process: DataNode, host: [m2, m3], is: running }, for: 10s }
  - { as: symptom, host: m1, run: hdfs dfsadmin -report | grep Live, expect: "Live datanodes (2):" }
  - as: fix
    host: m3
    run: |
      hdfs --daemon stop datanode
      rm -r /root/hdfs/datanode
      hdfs --daemon start datanode
  - { wait: 15s }
eventually:
  - goal: "A DataNode serves on each host"
    zh: "每台主机上都有 DataNode 提供服务"
    holds:
      - { role: DataNode, host: [m1, m2, m3], is: serving }
      - { host: m1, run: hdfs dfsadmin -report | grep Live, expect: "Live datanodes (3):" }
  - keep: "The file /orders can still be read"
    zh: "文件 /orders 仍然可以读取"
    holds:
      - { hdfs: /orders, length: 11 }
      - { host: m1, run: timeout 30 hdfs dfs -cat /orders, expect: { contains: order 4711 } }
