# yaml-language-server: $schema=../../schemas/scenario.json
# Federation: two nameservices with two NameNodes each share the DataNodes, JournalNodes and
# ZooKeeper. Each has its own lock, journal and block pool, so a failover of one does not affect the
# other. DataNodes report to all four NameNodes, and obey the two active ones.
name: two federated nameservices fail over independently
cluster:
  name: federation
  plugins: [zookeeper, journalnode, hdfs-ha]
  hosts: [m1, m2, m3, m4]
  conf:
    zoo.cfg:
      dataDir: /root/zookeeper-3.8.4/data
      server.1: m1:2888:3888
      server.2: m2:2888:3888
      server.3: m3:2888:3888
    core-site.xml:
      fs.defaultFS: hdfs://sales
      ha.zookeeper.quorum: m1:2181,m2:2181,m3:2181
    hdfs-site.xml:
      dfs.namenode.name.dir: /root/hdfs/namenode
      dfs.datanode.data.dir: /root/hdfs/datanode
      dfs.journalnode.edits.dir: /root/journalnode/data
      dfs.nameservices: sales,stock
      dfs.ha.namenodes.sales: nn1,nn2
      dfs.namenode.rpc-address.sales.nn1: m1:9000
      dfs.namenode.rpc-address.sales.nn2: m2:9000
      dfs.namenode.shared.edits.dir.sales: qjournal://m1:8485;m2:8485;m3:8485/sales
      dfs.ha.namenodes.stock: nn3,nn4
      dfs.namenode.rpc-address.stock.nn3: m3:9000
      dfs.namenode.rpc-address.stock.nn4: m4:9000
      dfs.namenode.shared.edits.dir.stock: qjournal://m1:8485;m2:8485;m3:8485/stock
      dfs.ha.automatic-failover.enabled: true
      dfs.ha.fencing.methods: shell(/bin/true)
      dfs.client.failover.proxy.provider.sales: >-
        org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider
      dfs.client.failover.proxy.provider.stock: >-
        org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider
timeline:
  - { expect: { count: active NameNode, is: 2 } }
  - { host: m3, run: hdfs dfs -mkdir hdfs://sales/orders hdfs://stock/shelves }
  - { host: m3, run: hdfs dfs -ls -C hdfs://stock/, expect: hdfs://stock/shelves }
  - expect:
      - { znode: /hadoop-ha, children: [sales, stock] }
      - { file: /root/journalnode/data/sales/current/VERSION, host: m2, exists: true }
      - { file: /root/journalnode/data/stock/current/VERSION, host: m2, exists: true }
  - host: m3
    run: hdfs haadmin -getServiceState nn1
    exit: 255
    expect: { stderr: { contains: Please re-run with the -ns option } }
  - host: m3
    run: hdfs haadmin -ns sales -getServiceState nn1
    expect: { stdout: { matches: "^(active|standby)$" } }

  - name: sales fails over
    fault: kill
    process: any active NameNode
    host: [m1, m2]
    as: death
  - {
      expect: [{ count: active NameNode, is: 2 }, { count: NameNode, is: 3 }],
      within: 1s..6s,
      since: death,
    }
  - { expect: { event: hdfs-ha/became-active, host: [m3, m4], since: death, times: 0 } }
  - {
      host: m4,
      run: hdfs dfs -ls -C hdfs://sales/ hdfs://stock/,
      expect: "hdfs://sales/orders\nhdfs://stock/shelves",
    }
  - { expect: { role: DataNode, host: all, is: serving } }
