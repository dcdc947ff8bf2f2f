# yaml-language-server: $schema=../../schemas/scenario.json
# The active master is killed. The backup master takes over once the old master's session expires.
# Clients are unaffected, because reads and writes do not need a master.
name: the backup master takes over when the active master is killed
cluster: ./cluster.yaml
matrix:
  hit: [kill, stop] # SIGTERM ends a master without closing its session, too
workloads:
  rows: { workload: hbase/rows, host: m3, regions: 3, every: 1s }
timeline:
  - { wait: 3s }
  - { host: m1, run: rm /tmp/hbase-root-master.znode } # or the start script would tell ZooKeeper
  - { fault: "${{ matrix.hit }}", process: HMaster, host: m1, as: death }
  - wait: { event: hbase/master-elected, host: m2 }
    within: 26s..43s
    since: death
    shows: [B45, B58]
  - { expect: { role: HMaster, host: m2, is: active }, within: 31s..56s, since: death }
eventually:
  - { measure: rows.lost, is: 0 }
  - { measure: rows.max, is: at most 1s }
