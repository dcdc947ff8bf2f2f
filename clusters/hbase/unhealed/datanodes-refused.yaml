# yaml-language-server: $schema=../../../schemas/scenario.json
# The next write, or a check within 30 s, rolls a log that has lost a DataNode. No DataNode is left
# for the new file, so the RegionServer and the master abort.
name: HBase aborts when all DataNodes stay down
tags: long
cluster:
  hosts:
    z1: { roles: [QuorumPeerMain] }
    n1: { roles: [NameNode] }
    d1: { roles: [DataNode] }
    m1: { roles: [HMaster] }
    r1: { roles: [HRegionServer] }
    c1: {}
  conf: { hdfs-site.xml: { dfs.replication: 1 } }
timeline:
  - host: c1
    run: echo "create 't', 'f'; put 't', 'a', 'f:q', '1'" | hbase shell -n >/tmp/before 2>&1
  - { fault: kill, process: DataNode }
  - parallel:
      - host: c1
        run: echo "put 't', 'b', 'f:q', '2'" | timeout 170 hbase shell -n >/tmp/put 2>&1
        exit: 1
      - host: c1
        run: echo "create 'u', 'f'" | timeout 170 hbase shell -n >/tmp/create 2>&1
        exit: 1
      - { wait: 180s }
