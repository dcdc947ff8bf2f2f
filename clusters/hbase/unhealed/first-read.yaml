# yaml-language-server: $schema=../../../schemas/scenario.json
# Writes do not need the NameNode, but the first read of a store file does. The regions of w1 have moved to
# w2 and now have store files, including hbase:meta. So a new client cannot even look up where to write.
name: moved regions cannot be read while the NameNode is unavailable
tags: long
cluster:
  hosts:
    n1: { roles: [QuorumPeerMain, NameNode, HMaster] }
    "w[1:2]": { roles: [QuorumPeerMain, DataNode, HRegionServer] }
    c1: {}
  conf: { hdfs-site.xml: { dfs.replication: 2 } }
timeline:
  - host: c1
    run: echo "create 't', 'f', SPLITS => ['m']; put 't', 'a', 'f:q', '1'; put 't', 'z', 'f:q', '1'" | hbase shell -n >/tmp/before 2>&1
  - { fault: stop, process: HRegionServer, host: w1 }
  - { wait: 20s }
  - { fault: partition, between: [n1, rest] }
  - { wait: 30s }
  - host: c1
    run: echo "put 't', 'b', 'f:q', '2'; count 't'" | timeout 60 hbase shell -n >/tmp/put 2>&1
    exit: 124
  - { expect: { role: HRegionServer, host: w2, is: online } }
