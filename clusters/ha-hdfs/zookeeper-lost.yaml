# yaml-language-server: $schema=../../schemas/scenario.json
# All ZooKeeper servers are lost. The NameNodes keep their states, and clients continue to read and
# write, but no failover is possible. When ZooKeeper is back, the sessions are renewed, and the
# first controller to create the lock wins.
name: HDFS keeps serving without ZooKeeper, but cannot fail over
cluster: ./cluster.yaml
let: { lead: active NameNode }
timeline:
  - { fault: kill, process: each QuorumPeerMain, as: outage }
  - expect: { role: NameNode, host: lead, is: active }
    for: 2m
    shows: [A26, B32]
  - { host: m3, run: hdfs dfs -mkdir /without-zookeeper, shows: B35 }
  - { host: all, run: zkServer.sh start }
  - expect:
      - { count: active NameNode, is: 1 }
      - { count: standby NameNode, is: 1 }
    within: 60s
  - { host: m3, run: hdfs dfs -ls /, expect: { output: { contains: /without-zookeeper } } }
