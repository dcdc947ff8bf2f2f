# After TestSplitLogManager.testTaskCreation, testUnassignedTimeout and testUnassignedOrphan, and
# TestSplitLogWorker.testAcquireTaskAtStartup.
name: masters remind the workers of a task that nobody takes, and a new server takes it
cluster:
  extends: ./cluster.yaml
  conf:
    hbase-site.xml:
      hbase.split.wal.zk.coordinated: true
      hbase.splitlog.manager.unassigned.timeout: 3000
timeline:
  - { use: ./write-logs.yaml, with: { logs: 1 } }
  - { fault: pause, process: HRegionServer, host: m2, as: paused }
  - { fault: kill, process: HRegionServer, host: m3 }
  - { expect: { znode: /hbase/splitWAL, numChildren: 1 }, within: 5s }
  - { expect: { znode: /hbase/splitWAL, numChildren: 2 }, within: 3s..5s }
  - { fault: kill, process: active HMaster }
  - expect: { log: HMaster, any-host: [m1, m2], contains: Resubmitting unassigned orphan task }
    within: 10s
  - host: m1
    run: |
      zkCli.sh stat /hbase/splitWAL/$(zkCli.sh ls /hbase/splitWAL 2>&1 | grep -o 'WALs[^], ]*')
    expect: { output: { contains: dataVersion = 1 } }
    without: { warning: check/temporary-result, because: the tasks change while nobody takes them }
  - { host: m1, run: hbase-daemon.sh start regionserver }
  - { expect: { log: HRegionServer, host: m1, contains: acquired task }, within: 10s }
  - { heal: paused }
  - { use: ./recovered.yaml, with: { rows: 4 } }
