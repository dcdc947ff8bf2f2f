# yaml-language-server: $schema=../../schemas/scenario.json
# A failover controller exits if it cannot reach ZooKeeper at startup. It waits 10 s (its session
# timeout) for a session, then exits with code 6. It is not restarted automatically. One of the
# three ZooKeeper servers accepts the connection, but cannot grant a session. The NameNodes keep
# running as standbys.
name: a ZKFC exits at startup if ZooKeeper has no quorum
cluster: ./cluster.yaml
start: formatted
timeline:
  - { host: all, run: hdfs --daemon start journalnode }
  - { host: [m1, m2], run: hdfs --daemon start namenode }
  - host: m1
    run: hdfs zkfc
    exit: 6
    expect:
      stderr:
        contains: "Unable to start failover controller. Unable to connect to ZooKeeper quorum at m1:2181,m2:2181,m3:2181. Please check the configured value for ha.zookeeper.quorum and ensure that ZooKeeper is running."
      took: 10s..16s

  - name: one of three is no quorum
    host: m1
    run: zkServer.sh start
  - host: m1
    run: hdfs --daemon start zkfc
    note: the daemon is alive when the command looks
    as: start
  - expect: { process: DFSZKFailoverController, host: m1, is: gone }
    within: 8s..16s
    since: start
    shows: A17
  - { expect: { count: standby NameNode, is: 2 } }

  - name: two of three are
    host: m2
    run: zkServer.sh start
  - { expect: { count: leader QuorumPeerMain, is: 1 }, within: 10s }
  - { host: m1, run: hdfs --daemon start zkfc }
  - { expect: { role: NameNode, host: m1, is: active }, within: 5s }
