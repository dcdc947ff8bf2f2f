# yaml-language-server: $schema=../../schemas/scenario.json
# A new setting is deployed to the DataNodes of one rack, which restart one at a time while a client writes.
name: a configuration change rolls out to one rack's DataNodes without an outage
cluster: ./cluster.yaml
start: ready
workloads:
  files: { workload: hdfs-ha/names, host: edge1, every: 2s }
timeline:
  - { expect: { measure: files.acknowledged, is: at least 5 }, within: 1m }
  - each: { worker: each DataNode in rack /rack2 }
    steps:
      - { configure: hdfs-site.xml, host: worker, set: { dfs.datanode.du.reserved: 21474836480 } }
      - { host: worker, run: systemctl restart hadoop-hdfs-datanode }
      - { expect: { cluster: redundant }, within: 1m }
eventually:
  - { measure: files.lost, is: 0 }
  - { measure: files.errors, is: 0 }
