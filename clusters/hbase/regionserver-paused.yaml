# yaml-language-server: $schema=../../schemas/scenario.json
# A RegionServer is paused for 47 s, as in a long garbage collection. Its session expires, and the
# master renames its log directory and then reassigns its regions. When the server resumes, it can
# no longer write to its log, and aborts.
name: a paused RegionServer aborts when it resumes
cluster: ./cluster.yaml
workloads:
  rows: { workload: hbase/rows, host: m2, regions: 3, every: 1s }
timeline:
  - { wait: 3s }
  - { fault: pause, process: HRegionServer, host: m3, for: 47s, as: pause }
  - { wait: { event: hbase/server-fenced }, within: 26s..43s, since: pause }
  - { wait: { event: hbase/server-recovered }, within: 52s, since: pause }
  - { wait: { event: hbase/aborted, host: m3 }, within: 50s, since: pause }
  - { wait: 3s }
eventually:
  - { measure: rows.lost, is: 0 }
