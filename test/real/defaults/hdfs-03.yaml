name: a file with one replica is unreadable while its DataNode is stopped
cluster: quorate/hdfs-ha
timeline:
  - { host: m4, run: echo one | hdfs dfs -D dfs.replication=1 -put - /single }
  - { fault: stop, process: DataNode, host: m4 }
  - { host: c1, run: hdfs dfs -cat /single, exit: 1 }
  - { host: m4, run: hdfs --daemon start datanode }
  - { host: c1, run: hdfs dfs -cat /single, expect: one, within: 2m }
