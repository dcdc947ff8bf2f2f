# After TestStandbyCheckpoints.testStandbyExceptionThrownDuringCheckpoint and testReadsAllowedDuringCheckpoint.
name: a standby answers clients, DataNodes and /jmx during a checkpoint, but a change of its storage waits
cluster: ./frequent-checkpoints.yaml
timeline:
  - { fault: disk, host: n2, dir: /root/hdfs/namenode, is: hung, as: held }
  - { host: c1, run: hdfs dfs -mkdir -p /a/1/2/3/4/5 && hdfs dfsadmin -rollEdits }
  - expect:
      log: NameNode
      host: n2
      contains: Triggering checkpoint
    within: 20s
  - { host: c1, run: "(hdfs dfsadmin -restoreFailedStorage false && touch /tmp/answered) &" }
  - host: c1
    run: "hdfs dfs -ls hdfs://n2:8020/"
    exit: 1
    expect: { output: { contains: is not supported }, took: at most 3s }
  - { host: c1, run: seq 9999 | head -c 1024 | hdfs dfs -put - /b }
  - use: ./steps/metric.yaml
    with: { of: n2, name: PendingDataNodeMessageCount, is: 3 }
    without: { warning: check/result-changed, because: later block reports are queued too }
  - { expect: { file: /tmp/answered, host: c1, exists: false }, for: 5s }
  - { heal: held }
  - { expect: { event: hdfs-ha/checkpoint, host: n2, since: held }, within: 15s }
  - { expect: { file: /tmp/answered, host: c1, exists: true }, within: 5s }
