# yaml-language-server: $schema=../../schemas/scenario.json
# A target for `quorate explore`: HBase on HDFS, with the inexpensive fixes applied. The remaining
# known failure modes are accepted, and each has a scenario in this directory.
name: HBase under random fault schedules
cluster:
  extends: ../hbase/cluster.yaml
  conf:
    core-site.xml:
      ipc.client.rpc-timeout.ms: 60000
      ipc.client.connect.max.retries.on.timeouts: 3
    hdfs-site.xml:
      dfs.client.block.write.replace-datanode-on-failure.best-effort: true
      dfs.datanode.synconclose: true
      dfs.namenode.heartbeat.recheck-interval: 15000
    hbase-site.xml:
      hbase.wal.hsync: true
      hbase.regionserver.async.wal.max.exclude.datanode.count: 0
timeline: []
nemesis:
  accept:
    - { cause: hdfs-ha/safe-mode-after-full-disk, because: only an operator can end it }
    - { cause: hbase/log-with-one-replica, because: no key prevents it }
    - { cause: hdfs-ha/gap-after-failed-sync, because: this HDFS has no JournalNodes }
    - { cause: hbase/clock-steps-back, because: no key prevents it }
    - { cause: zookeeper/epoch-ahead, because: only an operator can end it }
    - { cause: zookeeper/epoch-behind-snapshot, because: only an operator can end it }
