# yaml-language-server: $schema=../../schemas/scenario.json
name: a DataNode fails to start because one of its volumes is unusable
exercise:
  message: "Too many failed volumes"
  task: "The DataNode on m3 serves."
  hints:
    - "Read the log of the DataNode on m3."
    - "Look at /root/hdfs with `ls -l`."
  reason: "A directory of dfs.datanode.data.dir cannot be created or loaded. By default a DataNode tolerates no failed directory. The warning before this line names it."
  fix: "Repair the directory or remove it from dfs.datanode.data.dir, and start the DataNode. With several disks, dfs.datanode.failed.volumes.tolerated lets it run without some of them."
  zh:
    task: "让 m3 上的 DataNode 提供服务。"
    hints:
      - "阅读 m3 上 DataNode 的日志。"
      - "用 ls -l 查看 /root/hdfs。"
    reason: "dfs.datanode.data.dir 中有一个目录无法创建或加载。默认情况下 DataNode 不容忍任何目录故障。这一行之前的警告会指出是哪个目录。"
    fix: "修复该目录，或把它从 dfs.datanode.data.dir 中去掉，再启动 DataNode。有多块磁盘时，可以用 dfs.datanode.failed.volumes.tolerated 允许其中几块出故障。"
cluster: ../ha-hdfs/cluster.yaml
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - host: m3
    run: |
      hdfs --daemon stop datanode
      mv /root/hdfs/datanode /root/disk && touch /root/hdfs/datanode
      hdfs --daemon start datanode || true
  - expect: { log: DataNode, host: m3, contains: Too many failed volumes }
    within: 10s
  - { as: symptom, host: m3, run: jps }
  - as: fix
    host: m3
    run: |
      rm /root/hdfs/datanode && mv /root/disk /root/hdfs/datanode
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
