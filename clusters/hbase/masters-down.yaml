# yaml-language-server: $schema=../../schemas/scenario.json
# All masters are down for 73 s. Reads and writes continue; only table creation, the balancer and
# server recovery have to wait for a master.
name: reads and writes continue while all masters are down
cluster: ./cluster.yaml
workloads:
  rows: { workload: hbase/rows, host: m3, regions: 3, every: 1s }
timeline:
  - { wait: 3s }
  - { host: m1, run: rm /tmp/hbase-root-master.znode } # or the start script would tell ZooKeeper
  - { fault: kill, process: HMaster, host: m1 }
  - { fault: kill, process: HMaster, host: m2 }
  - { wait: 73s }
  - { host: m1, run: hbase-daemon.sh start master }
  - { expect: { role: HMaster, host: m1, is: active }, within: 20s }
eventually:
  - { measure: rows.lost, is: 0 }
  - { measure: rows.max, is: at most 1s }
