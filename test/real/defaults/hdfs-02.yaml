name: a client gets an answer from a paused active NameNode within 40 s (false)
cluster: quorate/hdfs-ha
let: { old: active NameNode }
timeline:
  - { host: c1, run: hdfs dfs -mkdir /d }
  - { fault: pause, process: NameNode, host: old }
  - { host: c1, run: timeout 40 hdfs dfs -ls -d /d }
