# yaml-language-server: $schema=../../schemas/scenario.json
name: a block cannot be replicated because its only replica is corrupt
exercise:
  message: "Checksum error in block"
  task: "Replace the damaged file. Its source is /root/greeting on m1."
  hints:
    - "`hdfs fsck /greeting` says whether a sound replica is left."
  reason: "The data of a replica no longer matches its checksums. The DataNode that receives a copy notices it and reports the replica. If there is a good replica, the NameNode replaces the bad one by itself."
  fix: "Find the files with `hdfs fsck / -list-corruptfileblocks`. If no good replica is left, write them again from their source. Check the disk of the DataNode that sent the block."
  zh:
    task: "替换损坏的文件。它的源文件是 m1 上的 /root/greeting。"
    hints:
      - "hdfs fsck /greeting 显示是否还有完好的副本。"
    reason: "某个副本的数据与校验和不再一致。接收副本的 DataNode 发现后会上报。如果还有完好的副本，NameNode 会自己替换损坏的那个。"
    fix: "用 hdfs fsck / -list-corruptfileblocks 找出受影响的文件。如果没有完好的副本，就从源头重新写入。同时检查发送该块的 DataNode 的磁盘。"
cluster:
  extends: ../ha-hdfs/cluster.yaml
  conf:
    workers: "m1\nm2\n"
    hdfs-site.xml: { dfs.replication: 1 }
timeline:
  - host: m1
    run: |
      echo hello > /root/greeting
      hdfs dfs -put /root/greeting /greeting
      echo jello > $(find /root/hdfs/datanode -name blk_1073741825)
      hdfs dfs -setrep 2 /greeting
  - expect: { log: DataNode, host: m2, contains: Checksum error in block }
    within: 30s
    as: noticed
  - { as: symptom, host: m1, run: timeout 20 hdfs dfs -cat /greeting, exit: any }
  - { as: fix, host: m1, run: hdfs dfs -put -f /root/greeting /greeting }
  - { host: m1, run: hdfs fsck / }
eventually:
  - goal: "/greeting can be read, with its right content"
    zh: "/greeting 可以读取，且内容正确"
    holds:
      - { event: hdfs-ha/replica, state: FINALIZED, bytes: 6, since: symptom }
      - { host: m1, run: timeout 30 hdfs dfs -cat /greeting, expect: { contains: hello } }
