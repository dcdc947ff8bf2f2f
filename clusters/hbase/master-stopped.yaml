# yaml-language-server: $schema=../../schemas/scenario.json
# An administrator stops the active master from the shell. It deletes its znode, so the backup
# master takes over without waiting for a session timeout. Clients are unaffected.
name: the backup master takes over immediately when the active master is stopped
cluster: ./cluster.yaml
workloads:
  rows: { workload: hbase/rows, host: m3, regions: 3, every: 1s }
timeline:
  - { wait: 3s }
  - { host: m3, run: hbase shell -n, stdin: stop_master, as: stop }
  - { expect: { event: hbase/master-elected, host: m2, times: 1 }, within: 1s }
  - { expect: { role: HMaster, host: m2, is: active }, within: 17s, since: stop }
  - { expect: { process: HMaster, host: m1, is: gone }, within: 5s }
  - host: m3
    run: hbase shell -n
    stdin: status
    expect: { output: { contains: "1 active master, 0 backup masters, 3 servers, 0 dead" } }
  - { host: m1, run: hbase-daemon.sh start master }
  - { expect: { role: HMaster, host: m1, is: backup }, within: 10s }
eventually:
  - { measure: rows.lost, is: 0 }
  - { measure: rows.max, is: at most 1s }
