# yaml-language-server: $schema=../../schemas/scenario.json
# HDFS with a single NameNode: the edits are on its own disk, and there are no
# JournalNodes and no ZooKeeper. It is active as soon as it starts. While it is down, HDFS
# is down, and a client gives up at once. After a restart and safe mode, all data is
# intact.
name: one NameNode is a single point of failure
cluster:
  name: hdfs-plain
  plugins: [hadoop-common, hdfs-ha]
  hosts:
    m1: { roles: [NameNode] }
    m2: { roles: [DataNode] }
    m3: { roles: [DataNode] }
  conf:
    core-site.xml: { fs.defaultFS: hdfs://m1:9000 }
    hdfs-site.xml:
      dfs.replication: 2
      dfs.namenode.name.dir: /root/hdfs/namenode
      dfs.datanode.data.dir: /root/hdfs/datanode
    workers: |
      m2
      m3
timeline:
  - { host: m1, run: jps, expect: { lines: [<pid> NameNode, <pid> Jps] }, shows: B42 }
  - { expect: { role: NameNode, host: m1, is: active } }
  - host: m3
    run: |
      echo hello > /tmp/a.txt
      hdfs dfs -put /tmp/a.txt /a.txt
      hdfs dfs -put /tmp/a.txt /b.txt
  - { fault: kill, process: NameNode, host: m1 }
  - { wait: 60s }
  - host: m3
    run: hdfs dfs -cat /a.txt
    exit: 1
    expect: { took: at most 4s }
    shows: B41
  - { host: m1, run: hdfs --daemon start namenode }
  - { host: m3, run: hdfs dfs -cat /a.txt, expect: hello, within: 20s }
  - host: m3
    run: hdfs dfs -mkdir /early
    exit: 1
    expect: { stderr: { contains: "Cannot create directory /early. Name node is in safe mode." } }
  - { host: m3, run: hdfs dfsadmin -safemode wait, expect: Safe mode is OFF }
  - { host: m3, run: hdfs dfs -mkdir /late }
