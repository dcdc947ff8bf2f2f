# yaml-language-server: $schema=../../schemas/cluster.json
name: hdfs-ha
plugins: [zookeeper, hdfs-ha]
hosts:
  m1: { roles: [QuorumPeerMain, JournalNode, NameNode, DFSZKFailoverController, DataNode] }
  m2: { roles: [QuorumPeerMain, JournalNode, NameNode, DFSZKFailoverController, DataNode] }
  m3: { roles: [QuorumPeerMain, JournalNode, DataNode] }
  m4: { roles: [DataNode] }
  c1: {} # a host without roles is a client
