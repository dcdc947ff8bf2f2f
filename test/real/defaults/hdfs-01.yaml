name: the standby takes over from a stopped NameNode, which starts again at once
cluster: quorate/hdfs-ha
let: { old: active NameNode }
timeline:
  - { host: c1, run: echo one | hdfs dfs -put - /a }
  - { fault: stop, process: NameNode, host: old }
  - { expect: { count: active NameNode, except: old, is: 1 }, within: 1m }
  - { host: old, run: hdfs --daemon start namenode }
  - { expect: { role: NameNode, host: old, is: standby }, within: 2m }
  - { host: c1, run: hdfs dfs -cat /a, expect: one }
