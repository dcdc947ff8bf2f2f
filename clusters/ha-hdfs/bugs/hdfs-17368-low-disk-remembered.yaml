# yaml-language-server: $schema=../../../schemas/scenario.json
# HDFS-17231 and HDFS-17368, fixed in 3.4.0 and 3.5.0; Hadoop 3.3.6 still has them: HDFS accepted no
# writes after a failover.
# - The active NameNode had less than 100 MB of disk space left. It entered safe mode, and the other
#   NameNode took over. An operator freed space.
# - At a later failover the first NameNode became active again, and was still in safe mode.
# - Fix: a NameNode leaves this safe mode when it becomes standby, and checks the disk again when it
#   is active.
name: a NameNode that once ran out of disk space accepts writes after a later failover
cluster:
  extends: ../cluster.yaml
  conf:
    # Longer than 5 s, the interval at which the NameNode checks its disk.
    core-site.xml: { ha.health-monitor.check-interval.ms: 10000 }
uptime: 0s # the NameNode must check its disk before its controller does
matrix: { behaviour: [fixed, old] }
let: { old: active NameNode, new: standby NameNode }
timeline:
  - { fault: hdfs-ha/behaviour, of: HDFS-17368, is: "${{ matrix.behaviour }}" }
  - { fault: disk, host: old, is: full, free: 50MB, as: full }
  - expect: { role: NameNode, host: new, is: active }
    within: 2s..15s
    since: full
  - { heal: full }
  - expect: { role: NameNode, host: old, is: standby }
  - { wait: 15s } # its controller takes it for healthy again
  - { host: m3, run: "hdfs haadmin -failover ${{ new.id }} ${{ old.id }}" }
  - { host: m3, run: hdfs dfs -mkdir /orders, as: write }
fails: { by: write, when: { behaviour: old } }
