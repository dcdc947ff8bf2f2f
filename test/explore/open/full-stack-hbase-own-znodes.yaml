# Found by `quorate explore`, in storm 171.
name: the rule "a server writes only to znodes of its own cluster" is broken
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
seed: 781232
workloads:
  rows: { workload: hbase/rows, table: rows, regions: 5, master: true, every: 2s, host: c1 }
timeline:
  # It does not fail so without this step.
  - { fault: disk, host: [m1, m4, m5], is: failing, for: 9s }
  # Nor without this one.
  - { fault: power-off, host: m1, for: 4.6s }
  - { wait: 5s }
  - { heal: daemons }
  - { wait: { event: role/state, role: NameNode, state: active }, within: 15s }
  - { heal: everything, as: healed }
  - name: service returns
    expect: [{ measure: rows.unserved, since: healed, is: 0 }, { cluster: whole }]
    within: 5m
eventually:
  - { measure: rows.lost, is: 0 }
  - { measure: rows.wrong-reads, is: 0 }
  - { measure: hdfs-ha.stale-reads, is: 0 }
