# yaml-language-server: $schema=../../schemas/scenario.json
# Shows how a new active NameNode recovers the journal before it serves. It claims a
# new epoch on a majority, which fences the old writer. It chooses the best copy of the
# last segment, has a majority accept it, finalizes it, and reads it to the end. It
# does not wait for the third JournalNode, which missed an edit and fetches the segment
# later.
name: a new active NameNode recovers the last segment before it writes
cluster: ./cluster.yaml
uptime: 0s # the last check names the first segment
let: { old: active NameNode, new: standby NameNode }
timeline:
  - { host: m3, run: hdfs dfs -mkdir /on-three }
  - { fault: kill, process: JournalNode, host: m3 }
  - { host: m3, run: hdfs dfs -mkdir /on-two }
  - { fault: kill, process: NameNode, host: old, as: death }
  - { expect: { role: NameNode, host: new, is: active }, within: 1s..6s, since: death }
  - expect:
      - { event: journalnode/epoch-promised, host: [m1, m2], epoch: 2, since: death, times: 2 }
      - { event: journalnode/recovery-accepted, host: [m1, m2], since: death, times: 2 }
      - { event: journalnode/segment-finalized, host: [m1, m2], since: death, times: 2 }
      - { event: hdfs-ha/edits-applied, host: new, since: death }
    shows: [A29, A32]
  - { host: m3, run: hdfs dfs -ls -C /, expect: "/on-three\n/on-two" }

  - name: the third journal
    host: m3
    run: hdfs --daemon start journalnode
  - host: m1
    run: hdfs dfsadmin -rollEdits
  - expect:
      file: /root/journalnode/data/hdfs-cluster/current/edits_0000000000000000001-0000000000000000003
      host: all
      exists: true
    within: 240s
