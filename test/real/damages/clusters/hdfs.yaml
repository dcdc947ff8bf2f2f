# As few JVMs as a failover needs, so that every one of them matters.
plugins: [zookeeper, journalnode, hdfs-ha]
hosts:
  first: { roles: [NameNode, DFSZKFailoverController] }
  heir: { roles: [NameNode, DFSZKFailoverController] }
  third: { roles: [QuorumPeerMain, JournalNode, DataNode] }
conf:
  workers: |
    third
  core-site.xml:
    fs.defaultFS: hdfs://ns
    ha.zookeeper.quorum: third:2181
    ha.zookeeper.session-timeout.ms: 6000
  hdfs-site.xml:
    dfs.namenode.name.dir: /root/namenode
    dfs.datanode.data.dir: /root/datanode
    dfs.journalnode.edits.dir: /root/journalnode
    dfs.replication: 1
    dfs.nameservices: ns
    dfs.ha.namenodes.ns: nn1,nn2
    dfs.namenode.rpc-address.ns.nn1: first:8020
    dfs.namenode.http-address.ns.nn1: first:9870
    dfs.namenode.rpc-address.ns.nn2: heir:8020
    dfs.namenode.http-address.ns.nn2: heir:9870
    dfs.namenode.shared.edits.dir: qjournal://third:8485/ns
    dfs.ha.automatic-failover.enabled: true
    dfs.client.failover.proxy.provider.ns: org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider
    dfs.ha.fencing.methods: shell(/bin/true)
