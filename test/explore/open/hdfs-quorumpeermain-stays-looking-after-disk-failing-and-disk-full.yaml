# Found by `quorate explore`, in storm 97.
name: QuorumPeerMain stays looking after healing
cluster:
  extends: ../../../clusters/ha-hdfs/cluster.yaml
  conf:
    core-site.xml: { ipc.client.rpc-timeout.ms: 60000 }
    hdfs-site.xml:
      dfs.client.block.write.replace-datanode-on-failure.best-effort: true
      dfs.datanode.synconclose: true
  hosts: { client: {} }
seed: 361007
workloads: { names: { workload: hdfs-ha/names, every: 2s, host: client } }
timeline:
  - { name: clients work, expect: [{ measure: names.unserved, is: 0 }], within: 5m }
  # It does not fail so without this step.
  - { fault: disk, host: m3, is: failing, for: 6s }
  # Nor without this one.
  - { fault: disk, host: active NameNode, is: full, free: 10KiB, for: 28s }
  - { wait: 40s }
  - { heal: everything, as: healed }
  - name: service returns
    expect: [{ measure: names.unserved, since: healed, is: 0 }, { cluster: whole }]
    within: 5m
eventually: [{ measure: names.lost, is: 0 }, { measure: hdfs-ha.stale-reads, is: 0 }]
