# yaml-language-server: $schema=../../schemas/scenario.json
# HDFS_ZKFC_USER is missing from hadoop-env.sh. As root, start-dfs.sh refuses to start the failover
# controllers, but starts everything else. Both NameNodes stay in standby. Adding the line fixes
# it.
name: start-dfs.sh does not start the ZKFCs without HDFS_ZKFC_USER
cluster:
  extends: ./cluster.yaml
  without: { warning: hadoop-common/daemon-user, because: that is what happens here }
  conf:
    hadoop-env.sh: |
      export HDFS_NAMENODE_USER="root"
      export HDFS_DATANODE_USER="root"
      HDFS_JOURNALNODE_USER="root"
start: formatted
timeline:
  - { host: all, run: zkServer.sh start }
  - host: m1
    run: start-dfs.sh
    exit: 1
    expect:
      output: |
        Starting namenodes on [m1 m2]
        Starting datanodes
        Starting journal nodes [m1 m2 m3]
        Starting ZK Failover Controllers on NN hosts [m1 m2]
        ERROR: Attempting to operate on hdfs zkfc as root
        ERROR: but there is no HDFS_ZKFC_USER defined. Aborting operation.
  - expect: { count: standby NameNode, is: 2 }
    within: 20s
  - { expect: { count: active NameNode, is: 0 }, for: 30s }
  - { host: m1, run: "echo 'HDFS_ZKFC_USER=root' >> /root/hadoop-3.3.6/etc/hadoop/hadoop-env.sh" }
  - { host: m1, run: start-dfs.sh, note: it leaves alone what runs }
  - expect:
      - { count: active NameNode, is: 1 }
      - { count: standby NameNode, is: 1 }
    within: 10s
