# yaml-language-server: $schema=../../schemas/scenario.json
# A target for `quorate explore`: the textbook's cluster, with the inexpensive fixes applied. The
# remaining known failure modes are accepted, and each has a scenario in this directory.
name: HDFS under random fault schedules
cluster:
  extends: ../ha-hdfs/cluster.yaml
  conf:
    core-site.xml: { ipc.client.rpc-timeout.ms: 60000 }
    hdfs-site.xml:
      dfs.client.block.write.replace-datanode-on-failure.best-effort: true
      dfs.datanode.synconclose: true
timeline: []
nemesis:
  accept:
    - { cause: hdfs-ha/stale-read, because: no fencing method works without the host }
    - { cause: hdfs-ha/safe-mode-after-full-disk, because: only an operator can end it }
    - { cause: hdfs-ha/journal-out-of-sync, because: it lasts two minutes at most }
    - { cause: hdfs-ha/stale-journal-cache, because: only varied keys tail open segments }
    - { cause: zookeeper/epoch-ahead, because: only an operator can end it }
    - { cause: zookeeper/epoch-behind-snapshot, because: only an operator can end it }
