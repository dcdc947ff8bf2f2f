# yaml-language-server: $schema=../../schemas/scenario.json
# Twenty DataNodes are restarted one after another, while a client appends to a file. Each must report
# its blocks before the next one stops.
name: a rolling restart of 20 workers loses no writes
cluster:
  hosts:
    nn: { roles: [NameNode] }
    "w[01:10]": { roles: [DataNode], rack: /r1 }
    "w[11:20]": { roles: [DataNode], rack: /r2 }
    c1: {}
workloads:
  users: { workload: hdfs-ha/append, host: c1 }
timeline:
  - { expect: { measure: users.acknowledged, is: at least 5 }, within: 1m }
  - each: { worker: each DataNode }
    steps:
      - { fault: restart, process: DataNode, host: worker }
      - { expect: { cluster: redundant }, within: 1m }
  - { host: c1, run: hdfs dfsadmin -report, expect: { contains: Live datanodes (20) } }
always: { count: serving DataNode, is: at least 19 }
eventually:
  - { measure: users.lost, is: 0 }
  - { measure: users.longest-outage, is: at most 30s }
