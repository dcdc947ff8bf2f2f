# Found by `quorate explore`, in storm 340.
name: QuorumPeerMain stays looking after healing
cluster:
  extends: ../../../clusters/yarn-ha/cluster.yaml
  conf:
    core-site.xml: { ipc.client.rpc-timeout.ms: 20000 }
    hdfs-site.xml:
      dfs.client.block.write.replace-datanode-on-failure.best-effort: true
      dfs.datanode.synconclose: true
      dfs.namenode.heartbeat.recheck-interval: 15000
  hosts: { client: {} }
seed: 474405
workloads: { jobs: { workload: yarn-ha/jobs, path: /assess-jobs, every: 10s, host: client } }
timeline:
  # It does not fail so without this step.
  - { fault: power-off, host: active ResourceManager, for: 6s }
  # Nor without this one.
  - { fault: disk, host: m2, is: full, for: 23s }
  - { wait: 37s }
  - { heal: everything, as: healed }
  - name: service returns
    expect: [{ measure: jobs.unserved, since: healed, is: 0 }, { cluster: whole }]
    within: 5m
eventually:
  - { measure: jobs.lost, is: 0 }
  - { measure: jobs.ended-twice, is: 0 }
  - { measure: jobs.forgotten, is: 0 }
  - { measure: hdfs-ha.stale-reads, is: 0 }
