# yaml-language-server: $schema=../../schemas/scenario.json
# A killed process closes its connections, so its peers notice immediately. systemd restarts it after 5 s.
name: clients keep working when the active masters crash
cluster: ./cluster.yaml
start: ready
let: { old: active NameNode }
workloads:
  files: { workload: hdfs-ha/append, host: edge1, every: 2s }
  rows: { workload: hbase/rows, host: [edge2, edge3], every: 2s }
timeline:
  - { expect: { measure: rows.acknowledged, is: at least 10 }, within: 1m }
  - { fault: kill, process: NameNode, host: old }
  - { expect: { count: active NameNode, except: old, is: 1 }, within: 15s }
  - { expect: { cluster: whole }, within: 1m }
  - { fault: kill, process: active HMaster }
  - { fault: kill, process: active ResourceManager }
  - { expect: { cluster: whole }, within: 2m }
  - host: edge1
    run: |
      cd $HADOOP_HOME/share/hadoop/mapreduce
      yarn jar hadoop-mapreduce-examples-3.3.6.jar pi 2 10
    expect: { contains: Estimated value of Pi }
eventually:
  - { measure: files.lost, is: 0 }
  - { measure: files.longest-outage, is: at most 15s }
  - { measure: rows.lost, is: 0 }
