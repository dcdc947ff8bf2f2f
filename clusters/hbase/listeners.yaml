# yaml-language-server: $schema=../../schemas/scenario.json
# Each HBase process has one ZooKeeper watcher, which calls its listeners on a single thread, in
# registration order. A listener that blocks delays the others and all later events. Here, the
# master learns of a dead RegionServer 10 s late, because other listeners are notified first.
name: a slow ZooKeeper listener delays the other listeners
cluster: ./cluster.yaml
timeline:
  - { fault: hbase/slow-listener, host: m1, as: slow }
  - { fault: kill, process: HRegionServer, host: m3, as: death }
  - wait: { event: hbase/server-expired }
    within: 5s..9s
    since: death
    shows: [B56, B57]
  - { heal: slow }
  - { wait: { event: hbase/server-recovered }, within: 20s }
