name: a restarted ApplicationMaster processes only the remaining shards
cluster: ./cluster.yaml
start: running
timeline:
  - { host: m3, run: shards 30 /out > result 2> log & }
  - { wait: { event: shards/begun, shard: 29 }, within: 1m }
  - { fault: kill, process: ShardMaster, host: running ShardMaster, as: kill }
  - host: m3
    run: cat result
    expect: "SUCCEEDED: attempt 2, 0 failed containers"
    within: 1m
  - { host: m3, run: hdfs dfs -cat '/out/part-*' | wc -l, expect: "30" }
