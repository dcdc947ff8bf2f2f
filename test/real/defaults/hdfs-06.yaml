name: a closed file survives a power cut of every server (false)
cluster: quorate/hdfs-ha
timeline:
  - { host: c1, run: echo one | hdfs dfs -put - /a }
  - { fault: power-off, host: [m1, m2, m3, m4] }
  - { wait: 2s }
  - { heal: everything }
  - { expect: { count: active NameNode, is: 1 }, within: 3m }
  - { host: c1, run: hdfs dfs -cat /a, expect: one, within: 90s }
