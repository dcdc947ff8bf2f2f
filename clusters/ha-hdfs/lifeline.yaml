# yaml-language-server: $schema=../../schemas/scenario.json
# The lifeline port has its own handlers, so it responds even when the NameNode's other ports do
# not. A DataNode whose heartbeat is overdue reports to it, and is not declared dead. The failover
# controller also sends its health checks there.
name: a lifeline keeps a DataNode alive while its heartbeats are stuck
cluster:
  plugins: [zookeeper, hdfs-ha]
  without: [{ warning: hadoop-common/journal-count, because: no JournalNode fails here }]
  hosts:
    m1: { roles: [NameNode, DFSZKFailoverController] }
    m2: { roles: [NameNode, DFSZKFailoverController] }
    m3: { roles: [QuorumPeerMain, JournalNode] }
    w1: { roles: [DataNode] }
  conf:
    hdfs-site.xml:
      dfs.namenode.lifeline.rpc-address.main.nn1: m1:8050
      dfs.namenode.lifeline.rpc-address.main.nn2: m2:8050
      # A DataNode is dead after 2 × 0.5 s + 10 × 1 s of silence.
      dfs.namenode.heartbeat.recheck-interval: 500
      dfs.heartbeat.interval: 1
let: { old: active NameNode, new: standby NameNode }
timeline:
  - name: the heartbeats to the active NameNode get stuck
    fault: partition
    from: w1
    to: old
    ports: [8020]
  - name: for the standby, so do the lifelines
    fault: partition
    from: w1
    to: new
    ports: [8020, 8050]
  - { expect: { log: NameNode, host: new, contains: lost heartbeat from }, within: 9s..13s }
  - { wait: 7s }
  - { expect: { not: { log: NameNode, host: old, contains: lost heartbeat from } } }
  - { heal: all }

  - { fault: kill, process: NameNode, host: old }
  - { expect: { role: NameNode, host: new, is: active }, within: 10s }
  - {
      expect: { log: DFSZKFailoverController, host: new, contains: ":8050 to active state" },
      within: 1s,
    }
