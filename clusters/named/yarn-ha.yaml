# yaml-language-server: $schema=../../schemas/cluster.json
name: yarn-ha
plugins: [zookeeper, hdfs-ha, yarn-ha]
hosts:
  m1: { roles: [QuorumPeerMain, JournalNode, NameNode, DFSZKFailoverController, DataNode, ResourceManager, NodeManager] }
  m2: { roles: [QuorumPeerMain, JournalNode, NameNode, DFSZKFailoverController, DataNode, ResourceManager, NodeManager] }
  m3: { roles: [QuorumPeerMain, JournalNode, DataNode, NodeManager] }
  m4: { roles: [DataNode, NodeManager] }
  c1: {} # a host without roles is a client
