# Found by `quorate explore`, in storm 27.
name: the rule "a region opens with every edit that was acknowledged" is broken
cluster:
  extends: ../../../clusters/full-stack/cluster.yaml
  conf:
    core-site.xml: { ipc.client.rpc-timeout.ms: 20000 }
    hdfs-site.xml:
      dfs.client.block.write.replace-datanode-on-failure.best-effort: true
      dfs.datanode.synconclose: true
      dfs.namenode.heartbeat.recheck-interval: 15000
    hbase-site.xml: { hbase.wal.hsync: true }
    mapred-site.xml: { mapreduce.task.timeout: 30000 }
seed: 509129
workloads:
  jobs: { workload: yarn-ha/jobs, path: /assess-jobs, every: 10s, host: c1 }
  rows: { workload: hbase/rows, table: rows, regions: 5, master: true, every: 2s, host: c1 }
timeline:
  - name: clients work
    expect: [{ measure: jobs.unserved, is: 0 }, { measure: rows.unserved, is: 0 }]
    within: 5m
  # It does not fail so without this step.
  - { host: c1, run: hdfs haadmin -ns main -failover nn1 nn2 & }
  - { wait: 21.054s }
  # Nor without this one.
  - { fault: partition, from: [m2, m3], to: rest, for: 140s, if possible: true }
  - { wait: 131s }
  - wait: { event: role/state, role: ResourceManager, state: active }
    within: 15s
    if possible: true
  - { heal: everything, as: healed }
  - name: service returns
    expect:
      - { measure: jobs.unserved, since: healed, is: 0 }
      - { measure: rows.unserved, since: healed, is: 0 }
      - { cluster: whole }
    within: 5m
eventually:
  - { measure: jobs.lost, is: 0 }
  - { measure: jobs.ended-twice, is: 0 }
  - { measure: jobs.forgotten, is: 0 }
  - { measure: rows.lost, is: 0 }
  - { measure: rows.wrong-reads, is: 0 }
  - { measure: hdfs-ha.stale-reads, is: 0 }
