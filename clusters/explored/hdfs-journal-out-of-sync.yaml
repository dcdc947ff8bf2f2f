# yaml-language-server: $schema=../../schemas/scenario.json
# A JournalNode that misses an edit receives no more until the next segment starts, up to two minutes
# later. It looks healthy in the meantime, but the NameNode cannot tolerate the loss of another one.
name: a restarted JournalNode does not count toward the quorum until the next log roll
matrix: { cure: ["true", hdfs dfsadmin -rollEdits] }
cluster:
  extends: ../ha-hdfs/cluster.yaml
  conf: { hdfs-site.xml: { dfs.ha.log-roll.period: 3600 } } # so that no roll comes in between
timeline:
  - { fault: kill, process: JournalNode, host: m3 }
  - { host: m1, run: hdfs dfs -mkdir /tea }
  - { wait: 15s }
  - { host: m3, run: hdfs --daemon start journalnode }
  - { wait: 15s }
  - { host: m1, run: "${{ matrix.cure }}" }
  - { fault: kill, process: JournalNode, host: m2 }
  - { host: m1, run: timeout 30 hdfs dfs -mkdir /milk, exit: any }
  - { expect: { count: NameNode, is: 2 }, as: survives }
fails: { by: survives, when: { cure: "true" } }
