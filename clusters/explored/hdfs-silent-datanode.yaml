# yaml-language-server: $schema=../../schemas/scenario.json
# A DataNode is declared dead after two recheck intervals and ten heartbeats: 10.5 minutes by
# default. Until then, it is chosen as a target for every new file, and the writer waits over a
# minute before skipping it. A MapReduce job writes about ten files.
# `dfs.namenode.avoid.write.stale.datanode` helps only if there are more DataNodes than replicas.
name: an unresponsive DataNode delays every new file
matrix: { recheck: [300000, 15000] }
cluster:
  extends: ./small-hdfs.yaml
  conf: { hdfs-site.xml: { dfs.namenode.heartbeat.recheck-interval: "${{ matrix.recheck }}" } }
timeline:
  - { wait: 10s } # until the NameNode knows the free space of each DataNode
  - { fault: pause, process: DataNode, host: m3 }
  - { wait: 90s }
  - host: client
    run: echo tea | hdfs dfs -put - /order
    expect: { took: at most 10s }
    as: write
fails: { by: write, when: { recheck: 300000 } }
