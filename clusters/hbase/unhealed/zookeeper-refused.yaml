# yaml-language-server: $schema=../../../schemas/scenario.json
# The master and the RegionServer keep running, since neither queries ZooKeeper. A new client gives each request
# ten seconds: `create` gives up after 20 s, and `put`, which looks its region up eight times, after 100 s.
name: new HBase clients time out while the only ZooKeeper server stays down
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
  - { fault: kill, process: QuorumPeerMain }
  - parallel:
      - host: c1
        run: echo "put 't', 'b', 'f:q', '2'" | timeout 170 hbase shell -n >/tmp/put 2>&1
        exit: 1
      - host: c1
        run: echo "create 'u', 'f'" | timeout 170 hbase shell -n >/tmp/create 2>&1
        exit: 1
      - { wait: 180s }
