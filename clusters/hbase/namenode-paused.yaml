# yaml-language-server: $schema=../../schemas/scenario.json
# The NameNode is paused. Small writes continue, because the write-ahead log is already open. A region that
# has to flush waits for the NameNode, and rejects writes once its memstore reaches four times the flush size.
name: a busy region blocks writes while the NameNode is paused
cluster: ./cluster.yaml
workloads:
  small: { workload: hbase/rows, host: m2, table: small, regions: 1, every: 4s }
  busy: { workload: hbase/rows, host: m3, table: busy, regions: 1, every: 4s, bulk: true }
timeline:
  - { wait: 20s }
  - { fault: pause, process: NameNode, host: m1, as: pause }
  - { wait: 50s, as: late }
  - { wait: 40s }
  - { expect: { measure: small.unserved, since: late, is: 0 } }
  - { expect: { measure: busy.unserved, since: late, is: 1 } }
  - { heal: pause }
  - { wait: 1s, as: back }
  - { expect: { measure: busy.unserved, since: back, is: 0 }, within: 40s }
eventually:
  - { measure: busy.lost, is: 0 }
  - { measure: busy.longest-outage, is: 55s..100s }
