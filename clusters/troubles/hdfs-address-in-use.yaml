# yaml-language-server: $schema=../../schemas/scenario.json
name: a DataNode fails to start because the old process is still running
exercise:
  message: "java.net.BindException: Address already in use"
  task: "The DataNode on m3 uses its new directory, /data/datanode."
  hints:
    - "`ss -ltnp` shows which process listens at which port."
  reason: "Another process listens at the port. In the exercise, it is the old DataNode: its pid file in /tmp was deleted, so `hdfs --daemon stop` did not find it."
  fix: "Find the process with `ss -ltnp`, end it, and start the daemon. Set HADOOP_PID_DIR in hadoop-env.sh to a directory that is not cleaned."
  zh:
    task: "让 m3 上的 DataNode 使用新目录 /data/datanode。"
    hints:
      - "ss -ltnp 显示哪个进程在监听哪个端口。"
    reason: "另一个进程在监听这个端口。练习中是旧的 DataNode：它在 /tmp 中的 pid 文件被删除了，所以 hdfs --daemon stop 找不到它。"
    fix: "用 ss -ltnp 找到这个进程，结束它，然后启动守护进程。在 hadoop-env.sh 中把 HADOOP_PID_DIR 设为不会被清理的目录。"
cluster: ../ha-hdfs/cluster.yaml
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - host: m3
    run: |
      sed -i 's|/root/hdfs/datanode|/data/datanode|' /root/hadoop-3.3.6/etc/hadoop/hdfs-site.xml
      rm /tmp/hadoop-root-datanode.pid
      hdfs --daemon stop datanode
  - { host: m3, run: hdfs --daemon start datanode, exit: 1 }
  - expect: { log: DataNode, host: m3, contains: "java.net.BindException: Address already in use" }
  - { as: symptom, host: m3, run: grep -A 1 ERROR /root/hadoop-3.3.6/logs/*-datanode-*.log }
  - as: fix
    host: m3
    run: |
      fuser -k -n tcp 9866
      hdfs --daemon start datanode
  - { wait: 10s }
eventually:
  - goal: "The DataNode on m3 stores new blocks in /data/datanode"
    zh: "m3 上的 DataNode 把新的数据块存入 /data/datanode"
    holds:
      - { file: /data/datanode/current/VERSION, host: m3, exists: true }
      - { host: m3, run: echo just-checked | timeout 30 hdfs dfs -put -f - /checked }
      - { host: m3, run: grep -r just-checked /data/datanode }
  - keep: "The file /orders can still be read"
    zh: "文件 /orders 仍然可以读取"
    holds:
      - { hdfs: /orders, length: 11 }
      - { host: m1, run: timeout 30 hdfs dfs -cat /orders, expect: { contains: order 4711 } }
