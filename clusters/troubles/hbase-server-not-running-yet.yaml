# yaml-language-server: $schema=../../schemas/scenario.json
name: the master waits for HDFS to leave safe mode
exercise:
  message: "org.apache.hadoop.hbase.ipc.ServerNotRunningYetException: Server is not running yet"
  task: "The master on m1 is active."
  hints:
    - "The log of the master says what it waits for."
  reason: "The master has not finished its start. Often HDFS is in safe mode, where nobody can write. Then the log of the master says `Waiting for dfs to exit safe mode...`."
  fix: "Ask with `hdfs dfsadmin -safemode get`. After a start, HDFS leaves safe mode by itself when enough blocks are reported. If a person switched it on, end it with `hdfs dfsadmin -safemode leave`."
  zh:
    task: "让 m1 上的 HMaster 处于 active 状态。"
    hints:
      - "master 的日志说明了它在等什么。"
    reason: "HMaster 还没有完成启动。常见的原因是 HDFS 处于安全模式，不能写入。这时 HMaster 的日志中有 Waiting for dfs to exit safe mode...。"
    fix: "用 hdfs dfsadmin -safemode get 查询。HDFS 启动后，收到足够多的数据块报告就会自动退出安全模式。如果是人为打开的，执行 hdfs dfsadmin -safemode leave。"
cluster: ../hbase/cluster.yaml
start: formatted
timeline:
  - { host: all, run: zkServer.sh start }
  - { host: m1, run: start-dfs.sh }
  - { host: m1, run: hdfs dfsadmin -safemode enter }
  - { host: m1, run: start-hbase.sh }
  - as: symptom
    host: m1
    run: echo "list" | hbase shell -n
    exit: 1
    expect:
      {
        output:
          {
            contains: "org.apache.hadoop.hbase.ipc.ServerNotRunningYetException: Server is not running yet",
          },
      }
  - { expect: { log: HMaster, host: m1, contains: Waiting for dfs to exit safe mode... } }
  - { as: fix, host: m1, run: hdfs dfsadmin -safemode leave }
  - { wait: 25s }
eventually:
  - goal: "The master on m1 is active"
    zh: "m1 上的 master 处于 active 状态"
    holds: { role: HMaster, host: m1, is: active }
  - goal: "A client can list the tables"
    zh: "客户端可以列出表"
    holds: { host: m1, run: "echo list | timeout 60 hbase shell -n" }
