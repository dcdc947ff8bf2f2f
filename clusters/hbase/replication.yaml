# yaml-language-server: $schema=../../schemas/scenario.json
# All edits are replicated to a second cluster. A RegionServer dies before it has shipped its last edits.
# After 30 to 60 s, another server claims its queue in ZooKeeper and ships the rest of its log, so both
# clusters end up identical.
name: replication delivers all edits even though a RegionServer dies
cluster:
  extends: ./cluster.yaml
  hosts:
    n1:
      roles: [HMaster, HRegionServer]
      conf:
        hbase-site.xml:
          zookeeper.znode.parent: /hbase-2
          hbase.rootdir: hdfs://m1:9000/hbase-2
        regionservers: |
          n1
timeline:
  - host: m1
    run: |
      hbase shell -n <<'END'
      create 'orders', 'o', SPLITS => ['h', 'p']
      add_peer '1', CLUSTER_KEY => "m1,m2,m3:2181:/hbase-2"
      enable_table_replication 'orders'
      %w[anna max zoe].each { |customer| put 'orders', customer, 'o:item', 'tea' }
      list_peers
      END
  - {
      host: n1,
      run: hbase shell -n,
      stdin: "count 'orders'",
      expect: { stdout: { contains: "=> 3" } },
      within: 5s,
    }
  - host: m1
    note: Nobody sends anything to a disabled peer. The edits wait.
    run: |
      hbase shell -n <<'END'
      disable_peer '1'
      %w[bob kim tom].each { |customer| put 'orders', customer, 'o:item', 'milk' }
      deleteall 'orders', 'zoe'
      END
  - { fault: kill, process: HRegionServer, host: m3 }
  - { wait: { event: hbase/server-recovered, host: m1 }, within: 30s..70s }
  - {
      host: n1,
      run: hbase shell -n,
      stdin: "count 'orders'",
      expect: { stdout: { contains: "=> 3" } },
    }
  - { host: m1, run: hbase shell -n, stdin: "enable_peer '1'" }
  - host: n1
    run: hbase shell -n
    stdin: scan 'orders'
    expect: { stdout: { contains: [anna, bob, kim, max, tom, "5 row(s)"] } }
    within: 10s
