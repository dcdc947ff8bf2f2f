# yaml-language-server: $schema=../../../schemas/scenario.json
# HDFS-16659 and HDFS-16771, fixed in 3.4.0; Hadoop 3.3.6 still has them: the standby fell further
# and further behind.
# - A standby that tails in-progress edits uses the first two JournalNode responses. One of them had
#   missed edits, and quickly replied that there were no new ones.
# - Fix: a JournalNode rejects requests beyond its last edit, and the standby waits for a third
#   response.
name: a lagging JournalNode does not stop the standby from tailing edits
cluster:
  extends: ../cluster.yaml
  conf:
    hdfs-site.xml:
      dfs.ha.tail-edits.in-progress: true
      dfs.ha.tail-edits.period: 500ms
matrix: { behaviour: [fixed, old] }
let: { old: active NameNode, new: standby NameNode }
timeline:
  - { fault: hdfs-ha/behaviour, of: HDFS-16771, is: "${{ matrix.behaviour }}" }
  - { fault: partition, from: old, to: m3, ports: [8485] } # m3 misses what is written from now on
  - { fault: partition, from: m3, to: new, ports: [8485], as: unheard }
  - { host: old, run: hdfs dfs -mkdir -p /a/b/c, as: first }
  - expect: { event: hdfs-ha/edits-applied, host: new, since: first }
    within: 2s
    note: from the other two, while m3 is not heard
  - { heal: unheard }
  - { fault: delay, between: [old, new], by: 100ms } # now m3 is faster than the one that has all
  - { wait: 3s }
  - { host: old, run: hdfs dfs -mkdir /d, as: write }
  - expect: { event: hdfs-ha/edits-applied, host: new, since: write }
    within: 3s
    as: tailed
fails: { by: tailed, when: { behaviour: old } }
