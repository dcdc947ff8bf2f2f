# Found by `quorate explore`, in storm 158.
name: "`rows` is not served while a fault lasts"
cluster:
  extends: ../../../clusters/hbase/cluster.yaml
  conf:
    core-site.xml: { ipc.client.rpc-timeout.ms: 60000 }
    hdfs-site.xml:
      - dfs.client.block.write.replace-datanode-on-failure.best-effort: true
        dfs.datanode.synconclose: true
        dfs.namenode.heartbeat.recheck-interval: 15000
      - { dfs.hosts.exclude: /root/hdfs.exclude }
    hbase-site.xml: [{ hbase.wal.hsync: true }, { hbase.regionserver.logroll.period: 20000 }]
    /root/hdfs.exclude: |
      #
  hosts: { client: {} }
seed: 625661
workloads:
  rows: { workload: hbase/rows, table: rows, regions: 3, master: true, every: 2s, host: client }
timeline:
  # It does not fail so without this step.
  - host: [m1]
    at once: true
    run: (echo m3 > /root/hdfs.exclude; sleep 1; hdfs dfsadmin -refreshNodes) &
    exit: any
  - { wait: 25s }
  - { heal: everything }
  - host: [m1]
    at once: true
    run: (echo '#' > /root/hdfs.exclude; sleep 1; hdfs dfsadmin -refreshNodes)
    exit: any
  - { heal: everything, as: healed }
  - name: service returns
    expect: [{ measure: rows.unserved, since: healed, is: 0 }, { cluster: whole }]
    within: 5m
  # Nor without this one.
  - { fault: power-off, host: m2, as: lasting }
  - name: service returns while the fault lasts
    expect: [{ measure: rows.unserved, since: lasting, is: 0 }, { cluster: led }]
    within: 5m
  - { heal: everything, as: healed-again }
  - name: service returns
    expect: [{ measure: rows.unserved, since: healed-again, is: 0 }, { cluster: whole }]
    within: 5m
eventually:
  - { measure: rows.lost, is: 0 }
  - { measure: rows.wrong-reads, is: 0 }
  - { measure: hdfs-ha.stale-reads, is: 0 }
