# yaml-language-server: $schema=../../schemas/cluster.json
name: full-stack
plugins: [zookeeper, hdfs-ha, yarn-ha, hbase]
hosts:
  m1: { roles: [QuorumPeerMain, JournalNode, NameNode, DFSZKFailoverController, DataNode, ResourceManager, NodeManager, HMaster, HRegionServer] }
  m2: { roles: [QuorumPeerMain, JournalNode, NameNode, DFSZKFailoverController, DataNode, ResourceManager, NodeManager, HMaster, HRegionServer] }
  m3: { roles: [QuorumPeerMain, JournalNode, DataNode, NodeManager, HRegionServer] }
  m4: { roles: [DataNode, NodeManager, HRegionServer] }
  c1: {} # a host without roles is a client
# Unlike `quorate/full-stack`, this cluster is tuned to lose less data and to recover sooner.
network: { unreachable: neighbour } # a host without power is reported after 3 s
conf:
  core-site.xml:
    ipc.client.rpc-timeout.ms: 60000 # by default, a call to a dead host waits until TCP gives up
  hdfs-site.xml:
    dfs.datanode.synconclose: true # closed files survive a power cut
    dfs.client.socket-timeout: 10000 # default: 60000
    dfs.namenode.avoid.read.stale.datanode: true
    dfs.namenode.avoid.write.stale.datanode: true
  yarn-site.xml:
    yarn.nm.liveness-monitor.expiry-interval-ms: 30000 # default: 600000
    yarn.am.liveness-monitor.expiry-interval-ms: 60000 # default: 600000
    # After a failover, healthy processes must find the new ResourceManager before they expire.
    yarn.resourcemanager.connect.retry-interval.ms: 2000 # default: 30000
  hbase-site.xml:
    zookeeper.session.timeout: 30000 # default: 90000
