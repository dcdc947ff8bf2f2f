# yaml-language-server: $schema=../../schemas/scenario.json
# The master dies after it has written the new place of a region to hbase:meta, and before it has stored
# that step. Clients use the region meanwhile. The next master repeats the step, and the RegionServer,
# which has the region already, only reports it again.
name: a region that is open is not opened again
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
