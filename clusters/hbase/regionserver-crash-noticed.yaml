# yaml-language-server: $schema=../../schemas/scenario.json
# Only the RegionServer process is killed; `hbase-daemon.sh`, which started it, survives. The script
# deletes the server's znode, so the master does not have to wait for the session to expire.
name: the start script speeds up recovery by deleting a crashed RegionServer's znode
cluster: ./cluster.yaml
workloads:
  rows: { workload: hbase/rows, host: m2, regions: 3, every: 1s }
timeline:
  - { wait: 3s }
  - { fault: kill, process: HRegionServer, host: m3, as: death }
  - { wait: { event: hbase/server-expired }, within: 3s, since: death }
  - { wait: { event: hbase/server-recovered }, within: 12s, since: death }
  - { wait: 3s }
eventually:
  - { measure: rows.lost, is: 0 }
  - { measure: rows.max, is: at most 15s }
