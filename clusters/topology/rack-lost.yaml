# yaml-language-server: $schema=../../schemas/scenario.json
# HDFS places a block's replicas in two racks, so a whole rack can fail even with only two replicas.
name: files survive the loss of a rack
cluster:
  hosts:
    nn: { roles: [NameNode], rack: /r1 }
    "w[1:3]": { roles: [DataNode], rack: /r1 }
    "w[4:6]": { roles: [DataNode], rack: /r2 }
    "w[7:9]": { roles: [DataNode], rack: /r3 }
  conf:
    hdfs-site.xml:
      dfs.replication: 2
      dfs.namenode.heartbeat.recheck-interval: 15000 # a DataNode is dead after a minute
timeline:
  - host: w4
    run: |
      for number in {1..12}; do echo $number > file$number; done
      hdfs dfs -put file* /
  - { fault: power-off, host: rack /r2 }
  - { wait: 90s }
  - host: nn
    run: hdfs dfsadmin -report
    expect: { contains: [Dead datanodes (3), "Missing blocks: 0", "Under replicated blocks: 0"] }
    within: 1m
  - { host: nn, run: hdfs dfs -cat '/file*' | wc -l, expect: 12 }
