# yaml-language-server: $schema=../../schemas/cluster.json
# One host with HDFS and YARN, without high availability: enough for scenarios about single jobs.
name: one-host
plugins: [hdfs-ha, yarn-ha]
hosts:
  m1: { ip: 192.168.0.2 }
conf:
  workers: |
    m1
  core-site.xml:
    fs.defaultFS: hdfs://m1:9000
    hadoop.tmp.dir: /root/tmp
  hdfs-site.xml:
    dfs.replication: 1
  yarn-site.xml:
    yarn.resourcemanager.hostname: m1
    yarn.nodemanager.aux-services: mapreduce_shuffle
  mapred-site.xml:
    mapreduce.framework.name: yarn
    mapreduce.application.classpath: >-
      /root/hadoop-3.3.6/share/hadoop/mapreduce/*,/root/hadoop-3.3.6/share/hadoop/mapreduce/lib/*
# Daemons also restart this quickly, as in the real runs that the scenarios were compared with.
startup:
  QuorumPeerMain: 600ms..900ms
  NameNode: 900ms..1400ms
  DataNode: 700ms..1200ms
  ResourceManager: 800ms..1400ms
  NodeManager: 900ms..1500ms
