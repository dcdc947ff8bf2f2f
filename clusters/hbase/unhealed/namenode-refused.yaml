# yaml-language-server: $schema=../../../schemas/scenario.json
# A write needs only the DataNodes of the open log. The master does not abort: it keeps trying to
# create the new table's directory, and its client waits.
name: HBase accepts writes but cannot create tables while the NameNode stays down
tags: long
cluster:
  hosts:
    z1: { roles: [QuorumPeerMain] }
    n1: { roles: [NameNode] }
    d1: { roles: [DataNode] }
    m1: { roles: [HMaster] }
    r1: { roles: [HRegionServer] }
    c1: {}
    c2: {}
  conf: { hdfs-site.xml: { dfs.replication: 1 } }
timeline:
  - host: c1
    run: echo "create 't', 'f'; put 't', 'a', 'f:q', '1'" | hbase shell -n >/tmp/before 2>&1
  - { fault: kill, process: NameNode }
  - parallel:
      - host: c1
        run: echo "put 't', 'b', 'f:q', '2'" | timeout 170 hbase shell -n >/tmp/put 2>&1
      - host: c2
        run: echo "create 'u', 'f'" | timeout 170 hbase shell -n >/tmp/create 2>&1
        exit: 124
      - { wait: 180s }
