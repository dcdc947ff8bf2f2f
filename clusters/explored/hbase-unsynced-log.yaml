# yaml-language-server: $schema=../../schemas/scenario.json
# HBase acknowledges an edit once the DataNodes have it in memory. If they all lose power before the
# kernel flushes it, the tail of the write-ahead log is lost. With `hbase.wal.hsync`, HBase waits
# until the edit is on disk.
name: acknowledged HBase edits are lost when all DataNodes lose power
tags: long
matrix: { hsync: [false, true] }
cluster:
  extends: ../hbase/cluster.yaml
  conf:
    hdfs-site.xml: { dfs.datanode.synconclose: true }
    hbase-site.xml:
      hbase.wal.hsync: ${{ matrix.hsync }}
      zookeeper.session.timeout: 10000 # for a shorter scenario
timeline:
  - host: m3
    run: echo "create 'orders', 'item'; put 'orders', 'anna', 'item:name', 'tea'" | hbase shell -n
  - { fault: power-off, host: [m1, m2, m3] }
  - { heal: everything }
  - { expect: { row: anna, table: orders, column: "item:name", is: tea }, within: 3m }
fails: { by: hbase/acknowledged-survive, when: { hsync: false } }
