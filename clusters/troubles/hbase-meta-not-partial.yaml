# yaml-language-server: $schema=../../schemas/scenario.json
name: a master that lost its local store aborts on the existing hbase:meta
exercise:
  message: "Meta table is not partial, please sideline this meta directory"
  task: "A master is active, and the table `orders` has its row."
  hints:
    - "Read the log of the master on m1."
    - "`hdfs dfs -ls / /hbase` shows what is there."
  reason: "Without /hbase/MasterData and without the znodes, a master takes the cluster for a new one. It would have to delete hbase:meta to create it, so it aborts."
  fix: "Stop the masters, and bring MasterData back in place of the new one. Without a copy, only HBCK2 can rebuild hbase:meta."
  zh:
    task: "有一个 Master 处于 active 状态，并且表 orders 的数据行还在。"
    hints:
      - "查看 m1 上 Master 的日志。"
      - "hdfs dfs -ls / /hbase 显示现有的文件。"
    reason: "没有 /hbase/MasterData 和 znode 时，HMaster 会把集群当成新集群。创建 hbase:meta 就得先删除旧的，所以它会中止退出。"
    fix: "停止所有 HMaster，用原来的 MasterData 替换新生成的目录。如果没有副本，只能用 HBCK2 重建 hbase:meta。"
cluster:
  extends: ../hbase/cluster.yaml
  without:
    { warning: check/not-modelled, because: the case begins once stop-hbase.sh has stopped HBase }
timeline:
  - host: m1
    run: hbase shell -n
    stdin: "create 'orders', 'item'; put 'orders', 'bert', 'item:name', 'tea'\n"
  - host: m1
    run: |
      stop-hbase.sh
      hdfs dfs -mv /hbase/MasterData /
      zkCli.sh deleteall /hbase
      hbase-daemon.sh start master
  - expect:
      {
        log: HMaster,
        host: m1,
        contains: "Meta table is not partial, please sideline this meta directory",
      }
    within: 30s
  - { expect: { process: HMaster, host: m1, is: gone }, within: 30s }
  - { as: symptom, host: m1, run: echo list | hbase shell -n, exit: 1 }
  - as: fix
    host: m1
    run: |
      hdfs dfs -rm -r /hbase/MasterData
      hdfs dfs -mv /MasterData /hbase
      start-hbase.sh
  - { wait: 45s }
eventually:
  - goal: "A master is active"
    zh: "有一个 master 处于 active 状态"
    holds: { count: active HMaster, is: 1 }
  - goal: "The table `orders` has its row"
    zh: "表 orders 的数据行还在"
    holds: { row: bert, table: orders, is: tea }
