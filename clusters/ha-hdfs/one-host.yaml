# yaml-language-server: $schema=../../schemas/scenario.json
# Pseudo-distributed HDFS, as in most tutorials: all daemons on one host, without high availability. A
# SecondaryNameNode writes the checkpoints. It is not a standby, and does not take over when the NameNode dies.
name: pseudo-distributed HDFS with a SecondaryNameNode
cluster:
  plugins: [hdfs-ha]
  hosts: [hadoop1]
  conf:
    core-site.xml: { fs.defaultFS: "hdfs://localhost:9000" }
    hdfs-site.xml: { dfs.replication: 1, dfs.namenode.checkpoint.txns: 3 } # usually a million
start: configured
timeline:
  - host: hadoop1
    run: hdfs namenode -format
  - host: hadoop1
    run: start-dfs.sh
    expect:
      stdout: |
        Starting namenodes on [localhost]
        Starting datanodes
        Starting secondary namenodes [hadoop1]
  - host: hadoop1
    run: jps
    expect: { lines: [<pid> NameNode, <pid> DataNode, <pid> SecondaryNameNode, <pid> Jps] }
  - { host: hadoop1, run: hdfs dfs -put /etc/hosts /hosts }
  - expect: { log: SecondaryNameNode, host: hadoop1, contains: "Checkpoint done. New Image Size:" }
    within: 2m
  - { host: hadoop1, run: hdfs --daemon stop namenode, as: stop }
  - { host: hadoop1, run: hdfs dfs -cat /hosts, exit: 1 }
  - { host: hadoop1, run: hdfs --daemon start namenode }
  - { host: hadoop1, run: hdfs dfs -cat /hosts, expect: { contains: hadoop1 }, within: 30s }
