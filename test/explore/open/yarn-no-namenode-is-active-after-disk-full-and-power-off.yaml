# Found by `quorate explore`, in storm 656.
name: no NameNode is active while a fault lasts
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
workloads:
  append: { workload: hdfs-ha/append, path: /appended.log, files: 1, every: 4s, host: client }
  jobs: { workload: yarn-ha/jobs, path: /assess-jobs, every: 10s, host: client }
timeline:
  - name: clients work
    expect: [{ measure: append.unserved, is: 0 }, { measure: jobs.unserved, is: 0 }]
    within: 5m
  - { wait: { event: yarn-ha/attempt, host: m1 }, within: 20s }
  - { wait: 1s }
  # It does not fail so without this step.
  - { fault: disk, host: m3, is: full, for: 7s }
  - { heal: everything, as: healed }
  - name: service returns
    expect:
      - { measure: append.unserved, since: healed, is: 0 }
      - { measure: jobs.unserved, since: healed, is: 0 }
      - { cluster: whole }
    within: 5m
  # Nor without this one.
  - { fault: power-off, host: m2, as: lasting }
  - name: service returns while the fault lasts
    expect:
      - { measure: append.unserved, since: lasting, is: 0 }
      - { measure: jobs.unserved, since: lasting, is: 0 }
      - { cluster: led }
    within: 5m
  - { heal: everything, as: healed-again }
  - name: service returns
    expect:
      - { measure: append.unserved, since: healed-again, is: 0 }
      - { measure: jobs.unserved, since: healed-again, is: 0 }
      - { cluster: whole }
    within: 5m
eventually:
  - { measure: append.lost, is: 0 }
  - { measure: append.twice, is: 0 }
  - { measure: jobs.lost, is: 0 }
  - { measure: jobs.ended-twice, is: 0 }
  - { measure: jobs.forgotten, is: 0 }
  - { measure: hdfs-ha.stale-reads, is: 0 }
