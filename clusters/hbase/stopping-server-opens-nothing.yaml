# yaml-language-server: $schema=../../schemas/scenario.json
# HBase is stopped while m2 and m3 cannot reach the NameNode, so their RegionServers are slow to
# close their regions. The master offers them hbase:meta, which m1 has closed. They refuse, because
# it would never be flushed, and a server that stops cleanly leaves no log to split.
name: a stopping RegionServer refuses to open regions
cluster:
  extends: ./cluster.yaml
  without: { warning: check/not-modelled, because: the real stop-hbase.sh also stops HBase }
timeline:
  - host: m1
    run: echo "create 'orders', 'item', SPLITS => ['g', 'n']" | hbase shell -n
  - { fault: partition, between: [[m2, m3], m1], ports: [9000], for: 5s, as: cut }
  - { host: m1, run: stop-hbase.sh }
  - { expect: { event: hbase/region-opened, since: cut, times: 0 } }
