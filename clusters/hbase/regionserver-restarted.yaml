# yaml-language-server: $schema=../../schemas/scenario.json
# A RegionServer is killed and restarted immediately. The new process registers from the same
# address, so the master knows that the old one is dead long before its session expires.
name: restarting a crashed RegionServer avoids the wait for session expiry
cluster: ./cluster.yaml
workloads:
  rows: { workload: hbase/rows, host: m2, regions: 3, every: 1s }
timeline:
  - { wait: 3s }
  - { host: m3, run: rm /tmp/hbase-root-regionserver.znode } # else the start script deletes the znode of the server at once
  - { fault: kill, process: HRegionServer, host: m3, as: death }
  - { host: m3, run: hbase-daemon.sh start regionserver }
  - { wait: { event: hbase/server-expired }, within: 6s, since: death }
  - { wait: { event: hbase/server-recovered }, within: 20s, since: death }
  - { wait: 3s }
eventually:
  - { measure: rows.lost, is: 0 }
  - { measure: rows.max, is: at most 33s }
