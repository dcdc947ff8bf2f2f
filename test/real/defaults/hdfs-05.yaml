name: the active NameNode survives the stop of two JournalNodes (false)
cluster: quorate/hdfs-ha
let: { boss: active NameNode }
timeline:
  - { fault: stop, process: JournalNode, host: [m2, m3] }
  - { host: c1, run: timeout 45 hdfs dfs -mkdir /d, exit: any }
  - { expect: { process: NameNode, host: boss, is: running } }
