# As few JVMs as a failover needs, so that every one of them matters.
plugins: [zookeeper, hdfs-ha, hbase]
hosts:
  first: { roles: [HMaster] }
  heir: { roles: [HMaster] }
  third: { roles: [QuorumPeerMain, NameNode, DataNode, HRegionServer] }
conf:
  workers: |
    third
  core-site.xml: { fs.defaultFS: hdfs://third:8020 }
  hdfs-site.xml: { dfs.replication: 1 }
  regionservers: |
    third
  backup-masters: |
    heir
  hbase-site.xml:
    hbase.cluster.distributed: true
    hbase.rootdir: hdfs://third:8020/hbase
    hbase.zookeeper.quorum: third
    zookeeper.session.timeout: 8000
