name: no writes are lost when a host loses power
cluster: ./cluster.yaml
workloads: # clients that write, and read everything back at the end
  files: { workload: hdfs-ha/append, host: c1 }
  rows: { workload: hbase/rows, host: c1 }
timeline:
  - { wait: 30s }
  - { fault: power-off, host: active NameNode }
  - { wait: 2m }
  - { heal: everything } # restores power and starts the daemons
  - { expect: { cluster: whole }, within: 3m } # the check for "healthy again"
eventually: # checked once, after the timeline ends
  - { measure: files.lost, is: 0 }
  - { measure: rows.lost, is: 0 }
  - { measure: files.errors, is: at most 2 } # operations that were rejected or got no response
