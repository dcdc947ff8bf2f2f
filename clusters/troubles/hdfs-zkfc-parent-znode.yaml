# yaml-language-server: $schema=../../schemas/scenario.json
name: a failover controller cannot find its parent znode
exercise:
  message: "Unable to start failover controller. Parent znode does not exist."
  task: "The failover controller on m1 runs."
  hints:
    - "`hdfs zkfc -h` shows the only option of this command."
  reason: "The znode /hadoop-ha/NAMESERVICE is missing. `hdfs zkfc -formatZK` was forgotten, or the data of ZooKeeper are lost."
  fix: "Run `hdfs zkfc -formatZK` once, and start the failover controller."
  zh:
    task: "让 m1 上的故障转移控制器运行。"
    hints:
      - "hdfs zkfc -h 显示这个命令唯一的选项。"
    reason: "缺少 /hadoop-ha/NAMESERVICE 节点。忘记执行 hdfs zkfc -formatZK，或者 ZooKeeper 的数据丢失了。"
    fix: "执行一次 hdfs zkfc -formatZK，再启动故障转移控制器。"
cluster: ../ha-hdfs/cluster.yaml
start: formatted
timeline:
  - { host: all, run: zkServer.sh start }
  - { host: m1, run: zkCli.sh deleteall /hadoop-ha, within: 5s }
  - {
      as: symptom,
      host: m1,
      run: hdfs zkfc,
      exit: nonzero,
      expect:
        {
          output: { contains: "Unable to start failover controller. Parent znode does not exist." },
        },
    }
  - as: fix
    host: m1
    run: |
      hdfs zkfc -formatZK
      hdfs --daemon start zkfc
  - { wait: 20s }
eventually:
  - goal: "The failover controller on m1 keeps running"
    zh: "m1 上的故障转移控制器持续运行"
    holds: { process: DFSZKFailoverController, host: m1, is: running }
