# yaml-language-server: $schema=../../schemas/cluster.json
name: hdfs-ha
plugins: [zookeeper, hdfs-ha]
hosts:
  m1: { roles: [QuorumPeerMain, JournalNode, NameNode, DFSZKFailoverController, DataNode] }
  m2: { roles: [QuorumPeerMain, JournalNode, NameNode, DFSZKFailoverController, DataNode] }
  m3: { roles: [QuorumPeerMain, JournalNode, DataNode] }
  m4: { roles: [DataNode] }
  c1: {} # a host without roles is a client
# Unlike `quorate/hdfs-ha`, this cluster is tuned to lose less data and to recover sooner.
network: { unreachable: neighbour } # a host without power is reported after 3 s
conf:
  core-site.xml:
    ipc.client.rpc-timeout.ms: 60000 # by default, a call to a dead host waits until TCP gives up
  hdfs-site.xml:
    dfs.datanode.synconclose: true # closed files survive a power cut
    dfs.client.socket-timeout: 10000 # default: 60000
    dfs.namenode.avoid.read.stale.datanode: true
    dfs.namenode.avoid.write.stale.datanode: true
