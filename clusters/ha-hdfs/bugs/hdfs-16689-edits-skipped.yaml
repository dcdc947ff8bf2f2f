# yaml-language-server: $schema=../../../schemas/scenario.json
# HDFS-16689, fixed in 3.4.0; Hadoop 3.3.6 still has it: no NameNode was left after a failover.
# - The standby tailed in-progress edits by RPC, and used the first two of three responses. It did
#   the same for the last edits at the failover, but one JournalNode had missed some of them.
# - It exited with "Cannot start writing at txid … when there is a stream available for read". The
#   old active NameNode did the same when it was restarted.
# - Fix: the last edits are read from the segments, which are finalized by then.
name: a new active NameNode reads the latest edits even if a JournalNode missed them
cluster:
  extends: ../cluster.yaml
  conf:
    hdfs-site.xml:
      dfs.ha.tail-edits.in-progress: true
matrix: { behaviour: [fixed, old] }
let: { old: active NameNode, new: standby NameNode }
timeline:
  - { fault: hdfs-ha/behaviour, of: HDFS-16689, is: "${{ matrix.behaviour }}" }
  - { fault: partition, from: old, to: m3, ports: [8485] } # m3 misses what is written from now on
  - { fault: delay, between: [old, new], by: 100ms } # m3 is faster than the one that has all
  - { host: old, run: hdfs dfs -mkdir -p /a/b/c }
  - { fault: kill, process: NameNode, host: old, as: death }
  - expect: { role: NameNode, host: new, is: active }
    within: 1s..8s
    since: death
    as: takeover
  - { host: m3, run: hdfs dfs -ls /a/b }
fails: { by: takeover, when: { behaviour: old } }
