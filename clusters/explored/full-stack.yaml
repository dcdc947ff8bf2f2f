# yaml-language-server: $schema=../../schemas/scenario.json
# A target for `quorate explore`: all four systems, with the inexpensive fixes applied. The
# remaining known failure modes are accepted, and each has a scenario in this directory.
name: Full stack under random fault schedules
cluster:
  extends: ../full-stack/cluster.yaml
  conf:
    core-site.xml:
      ipc.client.rpc-timeout.ms: 20000
      ipc.client.connect.max.retries.on.timeouts: 3
    hdfs-site.xml:
      dfs.client.block.write.replace-datanode-on-failure.best-effort: true
      dfs.datanode.synconclose: true
      dfs.namenode.heartbeat.recheck-interval: 15000
    hbase-site.xml:
      hbase.wal.hsync: true
      hbase.regionserver.async.wal.max.exclude.datanode.count: 0
    yarn-site.xml: { yarn.client.nodemanager-connect.max-wait-ms: 20000 }
    mapred-site.xml: { mapreduce.task.timeout: 30000 }
tags: long
timeline: []
nemesis:
  accept:
    - { cause: hdfs-ha/safe-mode-after-full-disk, because: only an operator can end it }
    - { cause: hdfs-ha/stale-read, because: no fencing method works without the host }
    - { cause: hbase/log-with-one-replica, because: no key prevents it }
    - { cause: hbase/clock-steps-back, because: no key prevents it }
    - { cause: yarn-ha/lock-kept, because: no release has the fix }
    - { cause: hdfs-ha/journal-out-of-sync, because: it lasts two minutes at most }
    - { cause: hdfs-ha/stale-journal-cache, because: only varied keys tail open segments }
    - { cause: zookeeper/epoch-ahead, because: only an operator can end it }
    - { cause: zookeeper/epoch-behind-snapshot, because: only an operator can end it }
