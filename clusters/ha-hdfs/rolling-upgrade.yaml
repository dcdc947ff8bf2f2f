# yaml-language-server: $schema=../../schemas/scenario.json
# Follows Apache's rolling upgrade guide. The release stays the same, so the storage format does not change.
name: a rolling upgrade of an HA cluster
cluster:
  plugins: [zookeeper, journalnode, hdfs-ha]
  hosts:
    "m[1:2]": { roles: [NameNode, DFSZKFailoverController, DataNode] }
    m3: { roles: [QuorumPeerMain, JournalNode] }
  conf:
    workers: "m1\nm2\n"
    core-site.xml: { fs.defaultFS: "hdfs://ns", ha.zookeeper.quorum: "m3:2181" }
    hdfs-site.xml:
      dfs.replication: 2
      dfs.nameservices: ns
      dfs.ha.namenodes.ns: nn1,nn2
      dfs.namenode.rpc-address.ns.nn1: m1:8020
      dfs.namenode.rpc-address.ns.nn2: m2:8020
      dfs.namenode.http-address.ns.nn1: m1:9870
      dfs.namenode.http-address.ns.nn2: m2:9870
      dfs.namenode.name.dir: /root/name
      dfs.namenode.shared.edits.dir: qjournal://m3:8485/ns
      dfs.client.failover.proxy.provider.ns: org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider
      dfs.ha.automatic-failover.enabled: true
      dfs.ha.fencing.methods: shell(/bin/true)
      # Short times, so that the steps wait less.
      dfs.ha.tail-edits.period: 5
      dfs.namenode.safemode.extension: 0
let: { old: active NameNode, new: standby NameNode }
timeline:
  - { host: m3, run: hdfs dfs -put /etc/hostname /before }

  # The standby saves an image for a rollback, and uploads it to the active.
  - {
      host: m3,
      run: hdfs dfsadmin -rollingUpgrade prepare,
      expect: { contains: Preparing for upgrade },
    }
  - host: m3
    run: hdfs dfsadmin -rollingUpgrade query
    expect: { contains: Proceed with rolling upgrade }
    within: 1m
    every: 10s
  - { host: old, run: ls /root/name/current | grep -c fsimage_rollback, expect: "2" }

  # The NameNodes, the standby first.
  - {
      host: new,
      run: hdfs --daemon stop namenode; hdfs --daemon start namenode -rollingUpgrade started,
    }
  - { expect: { cluster: redundant }, within: 1m }
  - { host: m3, run: "hdfs haadmin -failover ${{ old.id }} ${{ new.id }}", within: 1m, every: 5s }
  - {
      host: old,
      run: hdfs --daemon stop namenode; hdfs --daemon start namenode -rollingUpgrade started,
    }
  - { expect: [{ cluster: redundant }, { role: NameNode, host: old, is: standby }], within: 1m }

  # The DataNodes, one at a time.
  - each: { worker: [m1, m2] }
    steps:
      - { host: m3, run: "hdfs dfsadmin -shutdownDatanode ${{ worker }}:9867 upgrade" }
      - { expect: { process: DataNode, host: "${{ worker }}", is: gone }, within: 30s }
      - { host: "${{ worker }}", run: hdfs --daemon start datanode }
      - { expect: { cluster: redundant }, within: 1m }

  - {
      host: m3,
      run: hdfs dfsadmin -rollingUpgrade finalize,
      expect: { contains: Rolling upgrade is finalized },
    }
  - {
      host: m3,
      run: hdfs dfsadmin -rollingUpgrade query,
      expect: { contains: There is no rolling upgrade },
    }
  - { host: [m1, m2], run: "! ls /root/name/current | grep -q fsimage_rollback", within: 30s }
  - { host: m3, run: hdfs dfs -cat /before, expect: m3 }
