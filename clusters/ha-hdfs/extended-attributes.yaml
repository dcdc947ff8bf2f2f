# yaml-language-server: $schema=../../schemas/scenario.json
# Programs store metadata in extended attributes, in this case a file's origin. Attributes are part
# of the namespace, so both NameNodes have them, and a snapshot keeps the old value.
name: extended attributes survive a failover
cluster: ./cluster.yaml
let: { old: active NameNode, new: standby NameNode }
timeline:
  - host: m3
    run: |
      hdfs dfs -mkdir /in
      hdfs dfsadmin -allowSnapshot /in
      echo 1 | hdfs dfs -put - /in/orders
      hdfs dfs -setfattr -n user.source -v shop-1 /in/orders
      hdfs dfs -createSnapshot /in monday
      hdfs dfs -setfattr -n user.source -v shop-2 /in/orders
  - { fault: kill, process: NameNode, host: old }
  - { expect: { role: NameNode, host: new, is: active }, within: 10s }
  - host: m3
    run: |
      hdfs dfs -getfattr -d /in/orders
      hdfs dfs -getfattr -d /in/.snapshot/monday/orders
    expect: { stdout: { contains: ['user.source="shop-2"', 'user.source="shop-1"'] } }
  - host: m3
    run: HADOOP_USER_NAME=ann hdfs dfs -setfattr -x user.source /in/orders
    expect: { exit: 1, stderr: { contains: "Permission denied: user=ann, access=WRITE" } }
