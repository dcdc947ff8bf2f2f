# yaml-language-server: $schema=../../schemas/scenario.json
# The master dies after writing a region's new location to hbase:meta, but before persisting that
# step. Clients use the region in the meantime. The next master repeats the step, and the
# RegionServer, which already has the region open, just reports it again.
name: a new master does not reopen a region that is already open
cluster:
  extends: ./cluster.yaml
  conf: { hbase-site.xml: { zookeeper.session.timeout: 10000 } }
workloads:
  rows: { workload: hbase/rows, host: m2, regions: 3, every: 1s }
timeline:
  - { wait: 3s }
  - { host: m3, run: hbase-daemon.sh stop regionserver &, as: stop }
  - { wait: { event: hbase/region-state, table: rows, state: OPEN }, within: 10s }
  - { fault: kill, process: active HMaster }
  - { expect: { count: active HMaster, is: 1 }, within: 40s }
  - { wait: 2s }
  - { expect: { event: hbase/region-opened, table: rows, since: stop, times: 1 } }
eventually:
  - { measure: rows.lost, is: 0 }
