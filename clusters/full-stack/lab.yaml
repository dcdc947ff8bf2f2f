# yaml-language-server: $schema=../../schemas/scenario.json
# Each host in turn loses power and comes back while jobs run and a client writes to a table. The
# summary at the end shows each service's downtime. Before an upgrade, copy this directory and put
# your own configuration files in `conf/`.
name: the full stack survives a power failure on each host in turn
tags: long
cluster: ./cluster.yaml
workloads:
  rows: { workload: hbase/rows, host: c1, regions: 5, every: 1s }
  jobs: { workload: yarn-ha/jobs, host: c1 }
timeline:
  - each: { lost: [m1, m2, m3, m4, m5] }
    steps:
      - { wait: 10s }
      - { fault: power-off, host: "${{ lost }}", for: 60s, as: outage }
      - { wait: outage }
      - { use: ./steps/start-host.yaml, with: { host: "${{ lost }}" } }
      - { use: ./steps/whole-again.yaml }
eventually:
  - { measure: rows.lost, is: 0 }
  - { measure: rows.wrong-reads, is: 0 }
  - { measure: jobs.forgotten, is: 0 }
  - { measure: jobs.ended-twice, is: 0 }
  # The neighbour's "No route to host" ends each attempt to reach the lost NameNode after 3 s.
  - { measure: hdfs-ha.without-active, is: at most 40s }
  - { measure: yarn-ha.without-active, is: at most 25s }
