# yaml-language-server: $schema=../../schemas/cluster.json
name: hbase
plugins: [zookeeper, hdfs-ha, hbase]
hosts:
  m1: { roles: [QuorumPeerMain, JournalNode, NameNode, DFSZKFailoverController, DataNode, HMaster, HRegionServer] }
  m2: { roles: [QuorumPeerMain, JournalNode, NameNode, DFSZKFailoverController, DataNode, HMaster, HRegionServer] }
  m3: { roles: [QuorumPeerMain, JournalNode, DataNode, HRegionServer] }
  m4: { roles: [DataNode, HRegionServer] }
  c1: {} # a host without roles is a client
