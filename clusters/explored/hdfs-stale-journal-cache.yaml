# yaml-language-server: $schema=../../schemas/scenario.json
# A partitioned NameNode writes an edit only to its local JournalNode. The others assign that transaction
# ID to a different edit. The JournalNode misses the recovery and keeps the first edit in its cache. A
# standby that tails by RPC compares the JournalNodes' edit counts, not the edits themselves.
name: a standby applies an edit that was never committed
tags: long
matrix: { in-progress: [true, false] }
cluster:
  extends: ../ha-hdfs/cluster.yaml
  conf: { hdfs-site.xml: { dfs.ha.tail-edits.in-progress: "${{ matrix.in-progress }}" } }
let: { old: active NameNode, new: standby NameNode }
timeline:
  - { host: old, run: hdfs dfs -mkdir /before }
  - { fault: partition, between: [old, rest], as: cut }
  - { host: old, run: "hdfs dfs -fs hdfs://${{ old.host }}:9000 -mkdir /never", exit: any }
  - { expect: { role: NameNode, host: new, is: active }, within: 1m }
  - { wait: 65s, note: the new writer gives that JournalNode up until its next segment }
  - { heal: cut }
  - { host: old, run: hdfs --daemon start namenode }
  - { expect: { role: NameNode, host: old, is: standby }, within: 30s }
  - { wait: 3s }
fails: { by: hdfs-ha/same-history, when: { in-progress: true } }
