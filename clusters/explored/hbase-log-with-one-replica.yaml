# yaml-language-server: $schema=../../schemas/scenario.json
# While the other DataNodes are down, a RegionServer writes its write-ahead log only to its own
# host. HDFS does not re-replicate the blocks of an open file, so this can last an hour. If the host
# fails during that time, its regions stay offline until it returns.
name: a WAL written while the other DataNodes are down has only one replica
matrix: { down: [m1, none] }
cluster:
  plugins: [zookeeper, hdfs-ha, hbase]
  hosts:
    m1: { roles: [QuorumPeerMain, NameNode, DataNode, HMaster] }
    m2: { roles: [DataNode, HRegionServer] }
  conf:
    workers: |
      m1
      m2
    regionservers: |
      m2
    core-site.xml: { fs.defaultFS: hdfs://m1:9000 }
    hdfs-site.xml: { dfs.replication: 2 }
    hbase-site.xml:
      hbase.cluster.distributed: true
      hbase.rootdir: hdfs://m1:9000/hbase
      hbase.zookeeper.quorum: m1
timeline:
  - { host: m1, run: 'echo "create ''orders'', ''item''" | hbase shell -n >/dev/null' }
  - { host: m1, run: "test ${{ matrix.down }} = none || hdfs --daemon stop datanode" }
  - {
      host: m1,
      run: 'echo "put ''orders'', ''1'', ''item:name'', ''tea''" | hbase shell -n >/dev/null',
    }
  - { host: m1, run: "test ${{ matrix.down }} = none || hdfs --daemon start datanode" }
  - { wait: 30s }
  - {
      host: m1,
      run: 'echo "put ''orders'', ''2'', ''item:name'', ''milk''" | hbase shell -n >/dev/null',
    }
  - { fault: kill, process: DataNode, host: m2 }
  - { fault: kill, process: HRegionServer, host: m2 }
  - { host: m1, run: hbase-daemon.sh start regionserver >/dev/null }
  - { wait: 90s }
  - host: m1
    run: echo "count 'orders'" | timeout 60 hbase shell -n 2>&1 | grep -q '^2 row'
    within: 2m # recovering the log can take more than 90 s
    as: read
fails: { by: read, when: { down: m1 } }
