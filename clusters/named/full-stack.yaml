# yaml-language-server: $schema=../../schemas/cluster.json
name: full-stack
plugins: [zookeeper, hdfs-ha, yarn-ha, hbase]
hosts:
  m1: { roles: [QuorumPeerMain, JournalNode, NameNode, DFSZKFailoverController, DataNode, ResourceManager, NodeManager, HMaster, HRegionServer] }
  m2: { roles: [QuorumPeerMain, JournalNode, NameNode, DFSZKFailoverController, DataNode, ResourceManager, NodeManager, HMaster, HRegionServer] }
  m3: { roles: [QuorumPeerMain, JournalNode, DataNode, NodeManager, HRegionServer] }
  m4: { roles: [DataNode, NodeManager, HRegionServer] }
  c1: {} # a host without roles is a client
