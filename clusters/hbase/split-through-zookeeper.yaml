# yaml-language-server: $schema=../../schemas/scenario.json
# With `hbase.split.wal.zk.coordinated`, as in older releases, the master writes a task for each log
# of a dead server to /hbase/splitWAL, and RegionServers claim the tasks.
name: WAL splitting is coordinated through ZooKeeper
cluster:
  extends: ./cluster.yaml
  conf:
    hbase-site.xml: { hbase.split.wal.zk.coordinated: true }
workloads:
  rows: { workload: hbase/rows, host: m2, regions: 3, every: 1s }
timeline:
  - { wait: 3s }
  - { fault: kill, process: HRegionServer, host: m3, as: death }
  - host: m1
    run: zkCli.sh ls /hbase/splitWAL
    expect: { output: { contains: "[WALs%2Fm3%2C16020%2C" } }
    within: 5s
    shows: B51
  - { wait: { event: hbase/server-recovered }, within: 15s }
  - { host: m1, run: zkCli.sh ls /hbase/splitWAL, expect: { output: { contains: "[]" } } }
eventually:
  - { measure: rows.lost, is: 0 }
