# Found by `quorate explore`, in storm 11.
name: "`rows` is not served while a fault lasts"
cluster:
  extends: ../../../clusters/hbase/cluster.yaml
  conf:
    core-site.xml: { ipc.client.rpc-timeout.ms: 60000 }
    hdfs-site.xml:
      dfs.client.block.write.replace-datanode-on-failure.best-effort: true
      dfs.datanode.synconclose: true
      dfs.namenode.heartbeat.recheck-interval: 15000
    hbase-site.xml: { hbase.wal.hsync: true }
  hosts: { client: {} }
seed: 676968
workloads:
  append: { workload: hdfs-ha/append, path: /appended.log, files: 1, every: 4s, host: client }
  rows: { workload: hbase/rows, table: rows, regions: 3, master: true, every: 2s, host: client }
timeline:
  - name: clients work
    expect: [{ measure: append.unserved, is: 0 }, { measure: rows.unserved, is: 0 }]
    within: 5m
  # It does not fail so without this step.
  - { fault: partition, between: [m1, [m3, client]], for: 65s }
  - { wait: 58s }
  - { heal: everything, as: healed }
  - name: service returns
    expect:
      - { measure: append.unserved, since: healed, is: 0 }
      - { measure: rows.unserved, since: healed, is: 0 }
      - { cluster: whole }
    within: 5m
  # Nor without this one.
  - { fault: partition, between: [m3, rest], as: lasting }
  - name: service returns while the fault lasts
    expect:
      - { measure: append.unserved, since: lasting, is: 0 }
      - { measure: rows.unserved, since: lasting, is: 0 }
      - { cluster: led }
    within: 5m
  - { heal: everything, as: healed-again }
  - name: service returns
    expect:
      - { measure: append.unserved, since: healed-again, is: 0 }
      - { measure: rows.unserved, since: healed-again, is: 0 }
      - { cluster: whole }
    within: 5m
eventually:
  - { measure: append.lost, is: 0 }
  - { measure: append.twice, is: 0 }
  - { measure: rows.lost, is: 0 }
  - { measure: rows.wrong-reads, is: 0 }
  - { measure: hdfs-ha.stale-reads, is: 0 }
