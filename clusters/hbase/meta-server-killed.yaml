# yaml-language-server: $schema=../../schemas/scenario.json
# The RegionServer that hosts hbase:meta is killed. The master recovers this region first, because it
# needs the table to reassign any other region. Clients with cached region locations keep working.
name: hbase:meta is recovered first when its RegionServer is killed
cluster: ./cluster.yaml
workloads:
  rows: { workload: hbase/rows, host: m2, regions: 3, every: 1s }
timeline:
  - { wait: 3s }
  - { host: m1, run: rm /tmp/hbase-root-regionserver.znode } # else the start script deletes the znode of the server at once
  - { fault: kill, process: HRegionServer, host: m1, as: death } # it carries hbase:meta
  - { wait: { event: hbase/server-expired }, within: 26s..43s, since: death }
  - { wait: { event: hbase/meta-published }, within: 8s }
  - { wait: { event: hbase/server-recovered }, within: 20s }
  - { wait: 5s }
eventually:
  - { measure: rows.lost, is: 0 }
  - { measure: rows.max, is: 27s..65s }
