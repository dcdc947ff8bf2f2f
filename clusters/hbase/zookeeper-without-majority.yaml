# yaml-language-server: $schema=../../schemas/scenario.json
# Two of three ZooKeeper servers are down for 70 s. Without a quorum no session expires, so no
# server is declared dead. Masters, RegionServers and connected clients keep working.
name: HBase keeps serving while ZooKeeper has no quorum
cluster: ./cluster.yaml
workloads:
  rows: { workload: hbase/rows, host: m3, regions: 3, every: 1s }
timeline:
  - { wait: 3s }
  - { host: [m1, m2], run: zkServer.sh stop }
  - { wait: 70s }
  - { host: [m1, m2], run: zkServer.sh start }
  - { wait: 20s }
  - { expect: { count: online HRegionServer, is: 3 } }
  - { expect: { role: HMaster, host: m1, is: active } }
eventually:
  - { measure: rows.lost, is: 0 }
  - { measure: rows.max, is: at most 1s }
