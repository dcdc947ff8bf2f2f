# yaml-language-server: $schema=../../schemas/scenario.json
name: the master fails to start without hbase.version
exercise:
  message: "hbase.version file is missing."
  task: "A master is active, and the table `orders` has its row."
  hints:
    - "Read the log of the master on m1."
    - "`hdfs dfs -ls / /hbase` shows what is there."
  reason: "The master found hbase:meta, but not the file that says which layout the directory has. It does not guess."
  fix: "Check hbase.rootdir. Bring the file back from the trash or from a backup, or copy it from any other cluster of HBase 2. Then start HBase."
  zh:
    task: "有一个 Master 处于 active 状态，并且表 orders 的数据行还在。"
    hints:
      - "查看 m1 上 Master 的日志。"
      - "hdfs dfs -ls / /hbase 显示现有的文件。"
    reason: "HMaster 找到了 hbase:meta，却没有找到说明目录布局版本的文件，它不会去猜测。"
    fix: "检查 hbase.rootdir。从回收站或备份中恢复这个文件，或者从任意一个 HBase 2 集群复制，然后启动 HBase。"
cluster:
  extends: ../hbase/cluster.yaml
  without:
    { warning: check/not-modelled, because: the case begins once stop-hbase.sh has stopped HBase }
timeline:
  - host: m1
    run: hbase shell -n
    stdin: "create 'orders', 'item'; put 'orders', 'bert', 'item:name', 'tea'"
  - host: m1
    run: "stop-hbase.sh; hdfs dfs -mv /hbase/hbase.version /; hbase-daemon.sh start master"
  - expect: { log: HMaster, host: m1, contains: "hbase.version file is missing." }
    within: 20s
  - { expect: { process: HMaster, host: m1, is: gone }, within: 30s }
  - { as: symptom, host: m1, run: jps }
  - { as: fix, host: m1, run: "hdfs dfs -mv /hbase.version /hbase; start-hbase.sh" }
  - { wait: 20s }
eventually:
  - goal: "A master is active"
    zh: "有一个 master 处于 active 状态"
    holds: { count: active HMaster, is: 1 }
  - goal: "The table `orders` has its row"
    zh: "表 orders 的数据行还在"
    holds: { row: bert, table: orders, is: tea }
