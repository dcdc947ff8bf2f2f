# yaml-language-server: $schema=../../schemas/scenario.json
# A JournalNode starts with an empty disk. It reports that it is not formatted, and the NameNode
# continues with the other two. No command formats a single JournalNode. To fix it, copy VERSION
# from another one and restart it. The next segment includes it, and the syncer copies finalized
# segments, in rounds two minutes apart. Its promised epoch is lost with the disk, so this must not
# happen to two JournalNodes.
name: a JournalNode with an empty disk rejoins once VERSION is copied from a peer
cluster: ./cluster.yaml
uptime: 0s # the last checks count and name the first segments
let: { dir: /root/journalnode/data/hdfs-cluster/current }
without:
  invariant: journalnode/epochs-grow
  because: an empty disk forgets what it promised
timeline:
  - { host: m3, run: hdfs dfs -mkdir /before }
  - { host: m3, run: hdfs --daemon stop journalnode }
  - { host: m3, run: rm -rf /root/journalnode/data }
  - { host: m3, run: hdfs --daemon start journalnode, as: back }
  - { host: m3, run: hdfs dfs -mkdir /meanwhile }
  - { host: m3, run: hdfs dfsadmin -rollEdits }
  - expect:
      - log: JournalNode
        host: m3
        contains: "Journal Storage Directory root= /root/journalnode/data/hdfs-cluster; location= null not formatted ; journal id: hdfs-cluster"
      - { event: journalnode/segment-started, host: m3, since: back, times: 0 }

  - name: the cure
    host: m3
    run: |
      hdfs --daemon stop journalnode
      mkdir -p ${{ dir }}
      scp m1:${{ dir }}/VERSION ${{ dir }}
      hdfs --daemon start journalnode
    as: cure
  - { host: m3, run: hdfs dfsadmin -rollEdits, note: finds its old connection closed }
  - { host: m3, run: hdfs dfsadmin -rollEdits }
  - { expect: { event: journalnode/segment-started, host: m3, since: cure } }
  - { wait: 1s }
  - expect:
      - { event: journalnode/segment-synced, host: m3, since: back, times: 2 }
      - { file: "${{ dir }}/edits_0000000000000000001-0000000000000000004", host: m3, exists: true }
