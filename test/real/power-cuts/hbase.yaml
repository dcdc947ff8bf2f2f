# By default, HBase only flushes its log to the DataNodes' memory before it acknowledges.
name: an HBase edit survives a power failure only with hsync
matrix: { hsync: [false, true] }
cluster:
  extends: ../../../clusters/hbase/cluster.yaml
  disk: { isolated: true }
  conf:
    hdfs-site.xml: { dfs.datanode.synconclose: true }
    hbase-site.xml:
      hbase.wal.hsync: ${{ matrix.hsync }}
      zookeeper.session.timeout: 20000 # for a shorter scenario
without: { invariant: hbase/acknowledged-survive, because: a step looks for the loss on both sides }
timeline:
  - { host: m3, run: 'echo "create ''orders'', ''item''" | hbase shell -n >/dev/null' }
  - { wait: 40s, note: the files of the start are written back }
  - {
      host: m3,
      run: 'echo "put ''orders'', ''anna'', ''item:name'', ''tea''" | hbase shell -n >/dev/null',
    }
  - { fault: power-off, host: [m1, m2, m3] }
  - { heal: everything }
  - host: m3
    run: echo "get 'orders', 'anna'" | hbase shell -n >/tmp/row 2>&1
    within: 5m
    every: 20s
  - { host: m3, run: grep -c value=tea /tmp/row, expect: "1", as: read }
fails: { by: read, when: { hsync: false } }
