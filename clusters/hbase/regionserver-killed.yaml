# yaml-language-server: $schema=../../schemas/scenario.json
# A RegionServer and its wrapper script are killed. Its ZooKeeper session stays open, so the master
# learns of the crash only when the session expires: 27 to 42 s later, because ZooKeeper grants 40 s
# and the last ping may be 13 s old. Then the master fences the server's logs, another server splits
# them by region, and the regions open elsewhere. A client has to wait, but loses no data.
name: a killed RegionServer's regions reopen after its session expires
cluster: ./cluster.yaml
workloads:
  rows: { workload: hbase/rows, host: m2, regions: 3, every: 1s }
timeline:
  - { wait: 3s }
  - { host: m3, run: rm /tmp/hbase-root-regionserver.znode } # else the start script deletes the znode of the server at once
  - { fault: kill, process: HRegionServer, host: m3, as: death }
  - { wait: { event: hbase/server-expired }, within: 26s..43s, since: death, shows: [B46, B47] }
  - { wait: { event: hbase/server-fenced }, within: 1s }
  - { wait: { event: hbase/log-split }, within: 6s }
  - { wait: { event: hbase/server-recovered }, within: 3s }
  - { wait: 5s }
eventually:
  - { measure: rows.lost, is: 0 }
  - { measure: rows.max, is: 27s..55s }
  - { measure: hbase.region-closed, is: 27s..50s }
  - { measure: rows.longest-gap, is: at most 5s } # regions on other servers go on
