# yaml-language-server: $schema=../../schemas/cluster.json
# Three hosts with HDFS and YARN, both highly available. m1 and m2 run a ResourceManager, and every
# host runs a NodeManager. The configuration is the textbook's, with two shorter timeouts.
name: yarn-ha
plugins: [zookeeper, journalnode, hdfs-ha, yarn-ha]
hosts:
  m1: { ip: 192.168.0.2 }
  m2: { ip: 192.168.0.3 }
  m3: { ip: 192.168.0.4 }
conf:
  workers: |
    m1
    m2
    m3
  zoo.cfg:
    dataDir: /root/zookeeper-3.8.4/data
    server.1: m1:2888:3888
    server.2: m2:2888:3888
    server.3: m3:2888:3888
  core-site.xml:
    fs.defaultFS: hdfs://hdfs-cluster
    hadoop.tmp.dir: /root/tmp
    ha.zookeeper.quorum: m1:2181,m2:2181,m3:2181
  hdfs-site.xml:
    dfs.namenode.name.dir: /root/hdfs/namenode
    dfs.datanode.data.dir: /root/hdfs/datanode
    dfs.replication: 3
    dfs.nameservices: hdfs-cluster
    dfs.ha.namenodes.hdfs-cluster: nn1,nn2
    dfs.namenode.rpc-address.hdfs-cluster.nn1: m1:9000
    dfs.namenode.http-address.hdfs-cluster.nn1: m1:50070
    dfs.namenode.rpc-address.hdfs-cluster.nn2: m2:9000
    dfs.namenode.http-address.hdfs-cluster.nn2: m2:50070
    dfs.journalnode.edits.dir: /root/journalnode/data/
    dfs.namenode.shared.edits.dir: qjournal://m1:8485;m2:8485;m3:8485/hdfs-cluster
    dfs.ha.automatic-failover.enabled: true
    dfs.client.failover.proxy.provider.hdfs-cluster: >-
      org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider
    dfs.ha.fencing.methods: |
      sshfence
      shell(/bin/true)
    dfs.ha.fencing.ssh.private-key-files: /root/.ssh/id_rsa
  yarn-site.xml:
    yarn.resourcemanager.ha.enabled: true
    # The name of the cluster in ZooKeeper; all ResourceManagers of one cluster share it.
    yarn.resourcemanager.cluster-id: appcluster-yarn
    yarn.resourcemanager.ha.rm-ids: rm1,rm2
    yarn.resourcemanager.hostname.rm1: m1
    yarn.resourcemanager.hostname.rm2: m2
    yarn.resourcemanager.webapp.address.rm1: m1:8088
    yarn.resourcemanager.webapp.address.rm2: m2:8088
    hadoop.zk.address: m1:2181,m2:2181,m3:2181
    # Without these two, a failover loses all applications.
    yarn.resourcemanager.recovery.enabled: true
    yarn.resourcemanager.store.class: >-
      org.apache.hadoop.yarn.server.resourcemanager.recovery.ZKRMStateStore
    yarn.nodemanager.aux-services: mapreduce_shuffle
    # Both are ten minutes by default.
    yarn.nm.liveness-monitor.expiry-interval-ms: 30000
    yarn.am.liveness-monitor.expiry-interval-ms: 60000
  mapred-site.xml:
    mapreduce.framework.name: yarn
    mapreduce.application.classpath: >-
      /root/hadoop-3.3.6/share/hadoop/mapreduce/*,/root/hadoop-3.3.6/share/hadoop/mapreduce/lib/*
without:
  - { warning: hadoop-common/fencing-does-nothing, because: the book uses this method }
# Daemons also restart this quickly, as in the real runs that the scenarios were compared with.
startup:
  QuorumPeerMain: 600ms..900ms
  JournalNode: 700ms..1100ms
  NameNode: 900ms..1400ms
  DataNode: 700ms..1200ms
  DFSZKFailoverController: 600ms..1200ms
  ResourceManager: 800ms..1400ms
  NodeManager: 900ms..1500ms
