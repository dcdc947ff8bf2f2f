# yaml-language-server: $schema=../../schemas/scenario.json
# A server's write-ahead log excludes up to three failed DataNodes for six hours (HBASE-26347).
# After a rolling restart of three DataNodes, none is left, and every server that writes aborts.
name: a rolling restart of three DataNodes makes the HBase servers abort
tags: long
matrix: { excluded: [3, 0] }
cluster:
  extends: ../hbase/cluster.yaml
  conf:
    hbase-site.xml:
      hbase.regionserver.async.wal.max.exclude.datanode.count: ${{ matrix.excluded }}
workloads:
  rows: { workload: hbase/rows, host: m1, every: 1s }
timeline:
  - wait: 5s
  - each: { node: [m1, m2, m3] }
    steps:
      - { host: "${{ node }}", run: hdfs --daemon stop datanode }
      - wait: 5s
      - { host: "${{ node }}", run: hdfs --daemon start datanode }
      - wait: 15s
  - { expect: { count: online HRegionServer, is: 3 }, as: serving }
fails: { by: serving, when: { excluded: 3 } }
