# yaml-language-server: $schema=../../schemas/scenario.json
# An access control list grants additional users and groups access to a directory. New files inherit its
# default entries, regardless of the umask. Both NameNodes store the ACL, so it survives a failover.
name: an ACL still grants read access after a failover
cluster: ./cluster.yaml
let: { old: active NameNode, new: standby NameNode }
timeline:
  - host: m3
    run: |
      echo january > sales.csv
      hdfs dfs -mkdir /reports
      hdfs dfs -chmod 750 /reports
      hdfs dfs -setfacl -m user:ann:r-x,default:user:ann:r-x,default:other::--- /reports
      hdfs dfs -Dfs.permissions.umask-mode=077 -put sales.csv /reports
      hdfs dfs -getfacl /reports/sales.csv
    expect: { stdout: { contains: "user:ann:r-x\t#effective:r--" } }

  - { fault: kill, process: NameNode, host: old }
  - { expect: { role: NameNode, host: new, is: active }, within: 10s }
  - { host: m3, run: HADOOP_USER_NAME=ann hdfs dfs -cat /reports/sales.csv, expect: january }
  - host: m3
    run: HADOOP_USER_NAME=bob hdfs dfs -cat /reports/sales.csv
    expect: { exit: 1, stderr: { contains: "Permission denied: user=bob, access=EXECUTE" } }

  - name: new edits reach the old active NameNode as standby
    host: m3
    run: hdfs dfs -setfacl -x user:ann /reports
  - { host: old, run: hdfs --daemon start namenode }
  - { expect: { role: NameNode, host: old, is: standby }, within: 30s }
  - { host: new, run: hdfs --daemon stop namenode }
  - { expect: { role: NameNode, host: old, is: active }, within: 30s }
  - { host: m3, run: HADOOP_USER_NAME=ann hdfs dfs -ls /reports, expect: { exit: 1 } }
