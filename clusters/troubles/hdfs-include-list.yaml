# yaml-language-server: $schema=../../schemas/scenario.json
name: the NameNode rejects a DataNode that is not in the include file
exercise:
  message: "Datanode denied communication with namenode because the host is not in the include-list"
  task: "The DataNode on m3 serves."
  hints:
    - "`hdfs getconf -includeFile` names the list."
  reason: "dfs.hosts names a file with all hosts that may join. This host is not in it."
  fix: "Add the host to the file on both NameNodes, and run `hdfs dfsadmin -refreshNodes`. The DataNode tries again by itself. Start it if it has ended."
  zh:
    task: "让 m3 上的 DataNode 提供服务。"
    hints:
      - "hdfs getconf -includeFile 给出这个列表的位置。"
    reason: "dfs.hosts 指定的文件列出允许加入的所有主机，其中没有这台主机。"
    fix: "在两个 NameNode 上把该主机加入这个文件，再执行 hdfs dfsadmin -refreshNodes。DataNode 会自己重试；如果它已经退出，就启动它。"
cluster:
  extends: ../ha-hdfs/cluster.yaml
  conf:
    hdfs-site.xml: { dfs.hosts: /root/hadoop-3.3.6/etc/hadoop/workers }
    workers: "m1\nm2\n"
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - { host: m3, run: hdfs --daemon start datanode }
  - expect:
      {
        log: DataNode,
        host: m3,
        contains: "Datanode denied communication with namenode because the host is not in the include-list",
      }
    within: 10s
  - as: symptom
    host: m3
    run: 'grep -hE "WARN|ERROR|FATAL" /root/hadoop-3.3.6/logs/*-datanode-*.log | tail -n 1'
  - as: fix
    host: m1
    run: |
      echo m3 >> /root/hadoop-3.3.6/etc/hadoop/workers
      scp /root/hadoop-3.3.6/etc/hadoop/workers m2:/root/hadoop-3.3.6/etc/hadoop/workers
      hdfs dfsadmin -refreshNodes
  - { wait: 10s }
eventually:
  - goal: "The DataNode on m3 serves"
    zh: "m3 上的 DataNode 提供服务"
    holds: { role: DataNode, host: m3, is: serving }
  - keep: "The cluster still has a list of allowed hosts"
    zh: "集群仍然使用允许主机列表"
    holds: { host: m1, run: 'test -s "$(hdfs getconf -includeFile)"' }
  - keep: "The file /orders can still be read"
    zh: "文件 /orders 仍然可以读取"
    holds:
      - { hdfs: /orders, length: 11 }
      - { host: m1, run: timeout 30 hdfs dfs -cat /orders, expect: { contains: order 4711 } }
