# yaml-language-server: $schema=../../../schemas/scenario.json
# HDFS-16987, fixed in 3.5.0; Hadoop 3.3.6 still has it: after a failover fsck reported lost files,
# although all replicas were good.
# - A block report to the standby was delayed. Meanwhile a client appended to the file, which gave
#   the block a new generation stamp.
# - The old report did not match, so the standby queued it, even after a newer report. At the
#   failover it marked good replicas as corrupt.
# - Fix: a new report for a replica replaces older ones.
name: a delayed block report does not mark good replicas corrupt after a failover
cluster:
  extends: ../cluster.yaml
  conf:
    hdfs-site.xml:
      dfs.ha.tail-edits.period: 5
      dfs.heartbeat.interval: 30 # or a heartbeat would be held up, and the report wait behind it
matrix: { behaviour: [fixed, old] }
let: { old: active NameNode, new: standby NameNode }
timeline:
  - { fault: hdfs-ha/behaviour, of: HDFS-16987, is: "${{ matrix.behaviour }}" }
  - { wait: 5s } # all have sent the heartbeat that they were due
  - { fault: partition, between: [new, m3], ports: [9000], as: late }
  - host: m3
    run: |
      echo one | hdfs dfs -D dfs.replication=1 -put - hdfs://${{ old.host }}:9000/orders
      echo two | hdfs dfs -appendToFile - hdfs://${{ old.host }}:9000/orders
      hdfs dfsadmin -fs hdfs://${{ old.host }}:9000 -rollEdits
  - { wait: 8s } # the standby reads what was written
  - { heal: late }
  - { wait: 30s } # until the report is retransmitted, and the newer one follows
  - { fault: kill, process: NameNode, host: old }
  - expect: { role: NameNode, host: new, is: active }
    within: 8s
  - { host: m3, run: hdfs fsck /orders, as: check }
fails: { by: check, when: { behaviour: old } }
