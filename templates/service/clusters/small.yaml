# Two servers on top of ZooKeeper and HDFS. Users of the package write `cluster: bulletin/small`.
name: bulletin
extends: quorate/hdfs-ha
plugins: [../src/index.ts]
hosts:
  s1: { roles: Bulletin }
  s2: { roles: Bulletin }
# How long a server takes to start again. The seed picks the value.
restart-times: { Bulletin: 100ms..2s }
