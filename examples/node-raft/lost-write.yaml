name: a partitioned leader keeps its own entries and loses acknowledged writes
cluster: { extends: ./cluster.yaml, hosts: { client: {} } }
workloads: { clients: { workload: node/clients, host: client, keys: 10 } }
let: { old: leader Kv }
timeline:
  - { wait: 3s }
  - { fault: partition, between: [old, each follower Kv], for: 12s }
  - { wait: 14s }
  # The difference shows when the old leader is elected again, which depends on the seed and the uptime.
  - repeat: 4
    steps:
      - { fault: pause, process: leader Kv, for: 4s, if possible: true }
      - { wait: 6s }
fails: { by: linearizability }
