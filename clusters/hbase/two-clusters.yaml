# yaml-language-server: $schema=../../schemas/scenario.json
# Two HBase clusters share ZooKeeper and HDFS. Each has its own `zookeeper.znode.parent` and root
# directory. They are isolated from each other: neither sees the other's tables, and when a server
# dies in one cluster, no region moves in the other.
name: two HBase clusters share one ZooKeeper ensemble
cluster:
  extends: ./cluster.yaml
  hosts:
    n1:
      roles: [HMaster, HRegionServer]
      conf:
        hbase-site.xml:
          zookeeper.znode.parent: /hbase-c2
          hbase.rootdir: hdfs://m1:9000/hbase-c2
        regionservers: |
          n1
  conf:
    hbase-site.xml: { zookeeper.znode.parent: /hbase-c1, hbase.rootdir: hdfs://m1:9000/hbase-c1 }
timeline:
  - host: m1
    run: zkCli.sh ls /
    expect: { output: { contains: "[hbase-c1, hbase-c2, zookeeper]" } }
    shows: B55
  - { host: m1, run: hbase shell -n, stdin: "create 't', 'f'" }
  - {
      host: n1,
      run: hbase shell -n,
      stdin: "exists 't'",
      expect: { output: { contains: does not exist } },
    }
  - { fault: kill, process: HRegionServer, host: m3 }
  - { wait: { event: hbase/server-recovered, host: m1 }, within: 15s }
  - { expect: { event: hbase/server-expired, host: n1, times: 0 } }
