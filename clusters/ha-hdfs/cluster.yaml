# yaml-language-server: $schema=../../schemas/cluster.json
# The textbook's three hosts. Each runs a ZooKeeper server, a JournalNode and a DataNode; m1 and
# m2 also run a NameNode and its failover controller. The configuration is the same as in the
# book.
name: ha-hdfs
plugins: [zookeeper, journalnode, hdfs-ha]
hosts:
  m1: { ip: 192.168.0.2 }
  m2: { ip: 192.168.0.3 }
  m3: { ip: 192.168.0.4 }
conf:
  workers: |
    m1
    m2
    m3
  zoo.cfg: # over zoo_sample.cfg, which the chapter copies
    dataDir: /root/zookeeper-3.8.4/data
    server.1: m1:2888:3888
    server.2: m2:2888:3888
    server.3: m3:2888:3888
  core-site.xml:
    # The name of the file system. hdfs-site.xml has the addresses behind it.
    fs.defaultFS: hdfs://hdfs-cluster
    # The user of the web pages.
    hadoop.http.staticuser.user: bigdata_chef
    # ZooKeeper, for the failover controllers. No other part of HDFS uses it.
    ha.zookeeper.quorum: m1:2181,m2:2181,m3:2181
  hdfs-site.xml:
    dfs.name.dir: /root/hdfs/namenode # the deprecated name, as in the chapter
    dfs.data.dir: /root/hdfs/datanode # likewise
    dfs.replication: 3
    # The nameservice, and the ids of its NameNodes. There is no virtual IP.
    dfs.nameservices: hdfs-cluster
    dfs.ha.namenodes.hdfs-cluster: nn1,nn2
    dfs.namenode.rpc-address.hdfs-cluster.nn1: m1:9000
    dfs.namenode.http-address.hdfs-cluster.nn1: m1:50070
    dfs.namenode.rpc-address.hdfs-cluster.nn2: m2:9000
    dfs.namenode.http-address.hdfs-cluster.nn2: m2:50070
    # The JournalNodes, which store the edits. They do not use ZooKeeper.
    dfs.journalnode.edits.dir: /root/journalnode/data/
    dfs.namenode.shared.edits.dir: qjournal://m1:8485;m2:8485;m3:8485/hdfs-cluster
    dfs.ha.automatic-failover.enabled: true
    # Clients try the NameNodes in turn to find the active one.
    dfs.client.failover.proxy.provider.hdfs-cluster: >-
      org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider
    # This always succeeds and stops nothing. The edits are safe anyway, because the JournalNodes
    # reject a writer with an old epoch.
    dfs.ha.fencing.methods: shell(/bin/true)
    dfs.ha.fencing.ssh.private-key-files: /root/.ssh/id_rsa
  hadoop-env.sh: |
    export HDFS_NAMENODE_USER="root"
    export HDFS_DATANODE_USER="root"
    HDFS_ZKFC_USER="root"
    HDFS_JOURNALNODE_USER="root"
without:
  - { warning: conf/deprecated, because: the chapter uses the old names }
  - { warning: hadoop-common/fencing-does-nothing, because: the chapter uses this method }
# Daemons also restart this quickly, as in the real runs that the scenarios were compared with.
startup:
  QuorumPeerMain: 600ms..900ms
  JournalNode: 700ms..1100ms
  NameNode: 900ms..1400ms
  DataNode: 700ms..1200ms
  DFSZKFailoverController: 600ms..1200ms
