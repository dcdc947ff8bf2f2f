# yaml-language-server: $schema=../../schemas/scenario.json
# A NameNode stays active if its failover controller has exited, because nothing else tells it to
# step down. Here its host runs the ZooKeeper leader and is partitioned. A leader without followers
# steps down after 10 to 13 s, and expires sessions until then. The controller on that host learns
# that its session has expired, tries three times to open a new one (10 s each, with 5 s between),
# and exits. The standby NameNode on the other side takes over. When the network is back, the old
# NameNode still serves stale reads. After a restart, its controller finds that the lock is taken,
# and tells it to step down.
name: a NameNode stays active after its ZKFC exits
cluster:
  extends: ./cluster.yaml
  conf:
    core-site.xml: { ha.zookeeper.quorum: "localhost:2181" }
timeline:
  - use: ./steps/namenode-leads-with-zookeeper.yaml
  - let: { old: active NameNode, new: standby NameNode }
  - host: m3
    run: zkCli.sh get -s /hadoop-ha/hdfs-cluster/ActiveStandbyElectorLock
    expect:
      output: |
        ...
        ephemeralOwner = <hex as session>
        ...
  - { fault: partition, between: [old, rest], for: 80s, as: cut }
  - { fault: expire-session, session: "${{ session }}" }
  - expect: { process: DFSZKFailoverController, host: old, is: gone }
    within: 45s..60s
    since: cut
  - wait: cut
  - expect: { role: NameNode, host: new, is: active }
  - { host: m3, run: hdfs dfs -mkdir /since }
  - expect: { role: NameNode, host: old, is: active }
    for: 3m
  - host: old
    run: hdfs dfs -fs hdfs://${{ old.host }}:9000 -ls /since
    exit: 1
    expect: { stderr: { contains: No such file or directory } }
    note: it answers, from what it knew
  - { host: old, run: hdfs --daemon start zkfc }
  - expect: { process: NameNode, host: old, is: gone }
    within: 30s
    note: told to step down, it cannot end its segment, and ends itself
