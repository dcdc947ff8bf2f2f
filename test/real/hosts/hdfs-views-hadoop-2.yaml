name: the checks of HDFS see files and DataNodes in Hadoop 2
matrix: { hadoop: [2.7.7, 2.10.2] }
cluster:
  software: { hadoop: "${{ matrix.hadoop }}" }
  hosts:
    m1: { roles: [NameNode] }
    "d[1:2]": { roles: [DataNode] }
  conf:
    hdfs-site.xml:
      dfs.replication: 1
      dfs.namenode.heartbeat.recheck-interval: 2000
      dfs.heartbeat.interval: 1
timeline:
  - { host: m1, run: echo tea | hdfs dfs -put - /orders }
  - expect:
      - { hdfs: /orders, is: "tea" }
      - { not: { hdfs: /orders, is: "coffee" } }
      - { hdfs: /nothing, exists: false }
      - { hdfs: /orders/below, exists: false }
      - { datanode: d1, is: live }
  - { let: { holder: DataNode of /orders } }
  - { fault: kill, process: DataNode, host: holder }
  - { expect: { datanode: holder, is: dead }, within: 1m }
  - { expect: { not: { hdfs: /orders, is: "tea" } } }
