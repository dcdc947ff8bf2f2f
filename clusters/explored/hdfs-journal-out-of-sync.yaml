# yaml-language-server: $schema=../../schemas/scenario.json
# A JournalNode that has missed one edit gets no more until the next segment begins, which takes up
# to two minutes. It runs and looks healthy, but the NameNode cannot afford to lose another one.
name: a JournalNode that has come back does not count until the next roll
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
