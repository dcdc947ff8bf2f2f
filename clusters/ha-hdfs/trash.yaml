# yaml-language-server: $schema=../../schemas/scenario.json
# With fs.trash.interval, -rm moves files to the user's trash. They stay there for that many minutes
# after -expunge, or the NameNode, has moved them into a dated checkpoint.
name: a deleted file is restored from the trash
cluster:
  plugins: [hadoop-common, hdfs-ha]
  hosts: { m1: { roles: [NameNode, DataNode] } }
  conf:
    core-site.xml: { fs.defaultFS: "hdfs://m1:9000", fs.trash.interval: 60 }
    hdfs-site.xml: { dfs.replication: 1 }
timeline:
  - host: m1
    run: |
      echo precious > a.txt
      hdfs dfs -put a.txt /a.txt
      hdfs dfs -rm /a.txt
      hdfs dfs -mv .Trash/Current/a.txt /
      hdfs dfs -cat /a.txt
    expect: { stdout: precious }
  - host: m1
    run: hdfs dfs -rm /a.txt && hdfs dfs -expunge && hdfs dfs -ls .Trash
    expect: { stdout: { contains: drwx------ } }
  - host: m1
    run: hdfs dfs -expunge -immediate && hdfs dfs -ls .Trash
    expect: { stdout: "" }
