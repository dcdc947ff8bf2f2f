# yaml-language-server: $schema=../../schemas/scenario.json
# Two faults, chosen by the seed, are injected one after the other. After each, all services recover
# and no acknowledged write is lost. Run it with many seeds:
#   quorate run clusters/full-stack/random-faults.yaml --seeds 1..500
name: the full stack recovers from random faults
tags: long
cluster:
  extends: ./cluster.yaml
  # If a host dies together with the active ResourceManager, the next one does not know what ran there.
  # Only this time-out ends its tasks. The default is 10 minutes.
  conf: { mapred-site.xml: { mapreduce.task.timeout: 60000 } }
workloads:
  rows: { workload: hbase/rows, host: c1, regions: 3, every: 2s }
  jobs: { workload: yarn-ha/jobs, host: c1, every: 10s }
timeline:
  - repeat: 2
    steps:
      - { wait: 15s }
      - choose: 1
        steps:
          - { fault: power-off, host: any QuorumPeerMain, for: 40s }
          - { fault: power-off, host: active NameNode, for: 40s }
          - { fault: kill, process: active NameNode }
          - { fault: kill, process: active ResourceManager }
          - { fault: kill, process: active HMaster }
          - { fault: kill, process: any HRegionServer }
          - { fault: kill, process: any DataNode }
          - { fault: pause, process: any HRegionServer, for: 20s }
          - { fault: pause, process: active NameNode, for: 20s }
          - { fault: partition, between: [any QuorumPeerMain, rest], for: 40s }
          - { fault: delay, between: [any DataNode, rest], by: 200ms, for: 40s }
      - { wait: 45s }
      - each: { host: [m1, m2, m3, m4, m5] }
        steps:
          - { use: ./steps/start-host.yaml, with: { host: "${{ host }}" } }
      - { use: ./steps/whole-again.yaml }
eventually:
  - { measure: rows.lost, is: 0 }
  - { measure: rows.wrong-reads, is: 0 }
  - { measure: jobs.forgotten, is: 0 }
  - { measure: jobs.ended-twice, is: 0 }
