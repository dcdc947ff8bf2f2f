# yaml-language-server: $schema=../../schemas/scenario.json
name: a client mistakes the nameservice for a hostname
exercise:
  message: "java.net.UnknownHostException: hdfs-cluster"
  task: "`hdfs dfs -mkdir /reports` on m3 creates the directory."
  hints:
    - "Compare /root/hadoop-3.3.6/etc/hadoop on m3 and m1."
  reason: "The name is probably no host, but a nameservice. hdfs-site.xml says which NameNodes it has, and the client lacks this file or these properties."
  fix: "Copy hdfs-site.xml from a host of the cluster. A client needs dfs.nameservices, dfs.ha.namenodes, dfs.namenode.rpc-address and dfs.client.failover.proxy.provider."
  zh:
    task: "让 m3 上的 hdfs dfs -mkdir /reports 成功创建目录。"
    hints:
      - "比较 m3 和 m1 上的 /root/hadoop-3.3.6/etc/hadoop。"
    reason: "这个名称很可能不是主机名，而是 nameservice。hdfs-site.xml 说明它包含哪些 NameNode，而客户端缺少这个文件或这些配置项。"
    fix: "从集群的另一台主机复制 hdfs-site.xml。客户端需要 dfs.nameservices、dfs.ha.namenodes、dfs.namenode.rpc-address 和 dfs.client.failover.proxy.provider。"
cluster: ../ha-hdfs/cluster.yaml
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - { host: m3, run: rm /root/hadoop-3.3.6/etc/hadoop/hdfs-site.xml }
  - as: symptom
    host: m3
    run: hdfs dfs -mkdir /reports
    exit: nonzero
    expect: { output: { contains: "java.net.UnknownHostException: hdfs-cluster" } }
  - as: fix
    host: m3
    run: |
      scp m1:/root/hadoop-3.3.6/etc/hadoop/hdfs-site.xml /root/hadoop-3.3.6/etc/hadoop
      hdfs dfs -mkdir /reports
eventually:
  - goal: "The directory /reports exists in HDFS"
    zh: "HDFS 中存在目录 /reports"
    holds: { hdfs: /reports, directory: true }
  - goal: "Clients on m3 reach HDFS"
    zh: "m3 上的客户端可以访问 HDFS"
    holds: { host: m3, run: "timeout 30 hdfs dfs -ls hdfs://hdfs-cluster/" }
  - keep: "The file /orders can still be read"
    zh: "文件 /orders 仍然可以读取"
    holds:
      - { hdfs: /orders, length: 11 }
      - { host: m1, run: timeout 30 hdfs dfs -cat /orders, expect: { contains: order 4711 } }
