# Found by `quorate explore`, in storm 111.
name: "`jobs` is not served after healing"
cluster:
  extends: ../../../clusters/yarn-ha/cluster.yaml
  conf:
    core-site.xml: { ipc.client.rpc-timeout.ms: 20000 }
    hdfs-site.xml:
      dfs.client.block.write.replace-datanode-on-failure.best-effort: true
      dfs.datanode.synconclose: true
      dfs.namenode.heartbeat.recheck-interval: 15000
  hosts: { client: {} }
seed: 588860
workloads: { jobs: { workload: yarn-ha/jobs, path: /assess-jobs, every: 10s, host: client } }
timeline:
  - { name: clients work, expect: [{ measure: jobs.unserved, is: 0 }], within: 5m }
  - { wait: 800ms }
  # It does not fail so without this step.
  - { fault: power-off, host: m1, for: 9s }
  - { wait: 26s }
  # Nor without this one.
  - { fault: power-off, host: leader QuorumPeerMain, for: 7s }
  - { heal: everything, as: healed }
  - name: service returns
    expect: [{ measure: jobs.unserved, since: healed, is: 0 }, { cluster: whole }]
    within: 5m
eventually:
  - { measure: jobs.lost, is: 0 }
  - { measure: jobs.ended-twice, is: 0 }
  - { measure: jobs.forgotten, is: 0 }
  - { measure: hdfs-ha.stale-reads, is: 0 }
