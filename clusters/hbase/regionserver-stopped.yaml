# yaml-language-server: $schema=../../schemas/scenario.json
# SIGTERM stops a RegionServer cleanly: it flushes its memstores to store files, closes its regions and
# deletes its znode. There are no logs to split, and the regions are open elsewhere within seconds.
name: a cleanly stopped RegionServer's regions reopen within seconds
cluster: ./cluster.yaml
workloads:
  rows: { workload: hbase/rows, host: m2, regions: 3, every: 1s }
timeline:
  - { wait: 3s }
  - { host: m3, run: hbase-daemon.sh stop regionserver }
  - { expect: { event: hbase/server-recovered, times: 1 }, within: 5s }
  - { wait: 3s }
eventually:
  - { measure: rows.lost, is: 0 }
  - { measure: rows.max, is: at most 8s }
  - { measure: hbase.region-closed, is: at most 4s }
