# yaml-language-server: $schema=../../schemas/cluster.json
# One NameNode, three DataNodes and a client, for failure modes that do not involve a failover.
name: small-hdfs
plugins: [hadoop-common, hdfs-ha]
hosts:
  m1: { roles: [NameNode, DataNode] }
  m2: { roles: [DataNode] }
  m3: { roles: [DataNode] }
  client: {}
conf:
  core-site.xml: { fs.defaultFS: hdfs://m1:9000 }
  hdfs-site.xml:
    dfs.namenode.name.dir: /root/hdfs/namenode
    dfs.datanode.data.dir: /root/hdfs/datanode
  workers: |
    m1
    m2
    m3
