# yaml-language-server: $schema=../../schemas/scenario.json
name: the master waits for hbase:meta after the HBase root directory is deleted
exercise:
  message: "Master startup cannot progress, in holding-pattern until region onlined."
  task: "A master is active."
  hints:
    - "`zkCli.sh get /hbase/meta-region-server` names a server that does not run any more."
  reason: "The master waits for a server that had the region and that it does not know. Often the directory in HDFS is new, but ZooKeeper still says where hbase:meta was. After a crash, the same line is harmless for a few seconds."
  fix: "To begin anew, stop HBase, delete both /hbase in HDFS and /hbase in ZooKeeper, and start it. That deletes all tables. With data to keep, use HBCK2 instead."
  zh:
    task: "让一台 HMaster 成为 active。"
    hints:
      - "zkCli.sh get /hbase/meta-region-server 给出的服务器已经不在运行。"
    reason: "常见的原因是 HDFS 中的目录是新的，但 ZooKeeper 仍记录着 hbase:meta 原来的位置。HMaster 相信这条记录，于是一直等待一台它不认识的服务器。崩溃之后短暂出现这行日志是正常的。"
    fix: "要从头开始，就停止 HBase，同时删除 HDFS 和 ZooKeeper 中的 /hbase，再启动。这会删除所有表。如果要保留数据，请改用 HBCK2。"
cluster:
  extends: ../hbase/cluster.yaml
  without:
    { warning: check/not-modelled, because: the case begins once stop-hbase.sh has stopped HBase }
timeline:
  - { host: m1, run: "stop-hbase.sh; hdfs dfs -rm -r /hbase; start-hbase.sh" }
  - expect:
      {
        log: HMaster,
        host: m1,
        contains: "Master startup cannot progress, in holding-pattern until region onlined.",
      }
    within: 30s
  - { as: symptom, host: m1, run: "tail -n 2 $HBASE_HOME/logs/*-master-*.log" }
  - as: fix
    host: m1
    run: |
      stop-hbase.sh
      hdfs dfs -rm -r /hbase
      zkCli.sh deleteall /hbase
      start-hbase.sh
  - { wait: 20s }
eventually:
  - goal: "A master is active"
    zh: "有一个 master 处于 active 状态"
    holds: { count: active HMaster, is: 1 }
  - goal: "A client can list the namespaces"
    zh: "客户端可以列出命名空间"
    holds: { host: m1, run: "echo list_namespace | timeout 60 hbase shell -n" }
