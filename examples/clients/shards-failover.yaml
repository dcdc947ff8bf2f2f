name: a custom ApplicationMaster survives a ResourceManager failover
cluster: ./cluster.yaml
start: running
timeline:
  - { host: m3, run: shards 30 /out > result 2> log & }
  - { wait: { event: shards/begun }, within: 30s }
  - { wait: 6s } # the first shards are done, and others wait for a container
  - { fault: kill, process: ResourceManager, host: active ResourceManager }
  - host: m3
    run: cat result
    expect: "SUCCEEDED: attempt 1, 0 failed containers"
    within: 3m
  - { host: m3, run: hdfs dfs -cat '/out/part-*' | wc -l, expect: "30" }
