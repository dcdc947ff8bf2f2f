# yaml-language-server: $schema=../../schemas/scenario.json
# A snapshot preserves a directory's files without copying them. Both NameNodes load it from the
# edits or the image, so a deleted file can be restored after a failover and after a restart.
name: a deleted file is restored from a snapshot
cluster: ./cluster.yaml
let: { old: active NameNode, new: standby NameNode }
timeline:
  - host: m3
    run: |
      echo january > sales.csv
      hdfs dfs -mkdir -p /reports/2024
      hdfs dfs -put sales.csv /reports/2024
      hdfs dfsadmin -allowSnapshot /reports
      hdfs dfs -createSnapshot /reports monday
    expect: { stdout: { contains: Created snapshot /reports/.snapshot/monday } }
  - host: m3
    run: |
      hdfs dfs -rm -r -skipTrash /reports/2024
      hdfs snapshotDiff /reports monday .
    expect: { stdout: { contains: "-\t./2024" } }

  - { fault: kill, process: NameNode, host: old }
  - { expect: { role: NameNode, host: new, is: active }, within: 10s }
  - host: m3
    run: hdfs dfs -cp /reports/.snapshot/monday/2024 /reports && hdfs dfs -cat /reports/2024/sales.csv
    expect: january

  - { host: old, run: hdfs --daemon start namenode }
  - { expect: { role: NameNode, host: old, is: standby }, within: 30s }
  - host: m3
    run: |
      hdfs dfsadmin -safemode enter
      hdfs dfsadmin -saveNamespace
    note: an image with the snapshot, on both hosts
  - host: [old, new]
    run: |
      hdfs --daemon stop namenode
      hdfs --daemon start namenode
  - host: m3
    run: hdfs dfs -cat /reports/.snapshot/monday/2024/sales.csv
    expect: january
    within: 60s
  - host: m3
    run: |
      hdfs dfsadmin -safemode leave
      hdfs dfs -deleteSnapshot /reports monday
      hdfs dfs -cat /reports/.snapshot/monday/2024/sales.csv
    expect: { exit: 1, stdout: { contains: Deleted snapshot monday } }
