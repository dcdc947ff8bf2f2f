# yaml-language-server: $schema=../../schemas/scenario.json
name: the master keeps initializing until a RegionServer registers
exercise:
  message: "org.apache.hadoop.hbase.PleaseHoldException: Master is initializing"
  task: "The master on m1 is active."
  hints:
    - "The log of the master says what it waits for."
  reason: "The master cannot finish its start before a RegionServer has opened hbase:meta. In the exercise, no RegionServer runs."
  fix: "Look with `jps` whether the RegionServers run, read their logs, and start them: `hbase-daemon.sh start regionserver` on each host. If they run, wait until the master is ready."
  zh:
    task: "让 m1 上的 HMaster 处于 active 状态。"
    hints:
      - "master 的日志说明了它在等什么。"
    reason: "必须先有 RegionServer 打开 hbase:meta，HMaster 才能完成启动。练习中没有 RegionServer 在运行。"
    fix: "用 jps 查看 RegionServer 是否在运行，阅读日志，然后在每台主机上启动：hbase-daemon.sh start regionserver。如果它们在运行，等待 HMaster 启动完成即可。"
cluster: ../hbase/cluster.yaml
start: formatted
timeline:
  - { host: all, run: zkServer.sh start }
  - { host: m1, run: start-dfs.sh }
  - { host: m1, run: hbase-daemon.sh start master }
  - { wait: 5s }
  - host: m1
    run: echo list | hbase shell -n
    note: "`list` works already, so it is no health check"
  - as: symptom
    host: m1
    run: echo "create 'orders', 'o'" | hbase shell -n
    exit: 1
    expect:
      {
        output: { contains: "org.apache.hadoop.hbase.PleaseHoldException: Master is initializing" },
      }
  - { as: fix, host: all, run: hbase-daemon.sh start regionserver }
  - { wait: 15s }
eventually:
  - goal: "The master on m1 is active"
    zh: "m1 上的 master 处于 active 状态"
    holds: { role: HMaster, host: m1, is: active }
  - goal: "A client can list the namespaces"
    zh: "客户端可以列出命名空间"
    holds: { host: m1, run: "echo list_namespace | timeout 60 hbase shell -n" }
