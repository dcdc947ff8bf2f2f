# yaml-language-server: $schema=../../schemas/scenario.json
name: both NameNodes are in standby
exercise:
  message: "Operation category READ is not supported in state standby"
  task: "One of the NameNodes is active."
  hints:
    - "Who makes a NameNode active? Compare `jps` with the daemons of an HA cluster."
  reason: "A standby NameNode refuses all clients. If both are standby, nobody has made one of them active: the failover controllers do not run, or do not reach ZooKeeper."
  fix: "Start the failover controllers on both hosts: `hdfs --daemon start zkfc`."
  zh:
    task: "让其中一个 NameNode 处于 active 状态。"
    hints:
      - "是谁让 NameNode 变为 active？把 jps 的结果与 HA 集群应有的守护进程比较。"
    reason: "standby 状态的 NameNode 拒绝所有客户端。如果两个都是 standby，说明没有人把其中一个切换为 active：故障转移控制器没有运行，或者连不上 ZooKeeper。"
    fix: "在两台主机上启动故障转移控制器：hdfs --daemon start zkfc。"
cluster: ../ha-hdfs/cluster.yaml
start: formatted
timeline:
  - { host: all, run: zkServer.sh start }
  - { host: all, run: hdfs --daemon start journalnode }
  - { host: [m1, m2], run: hdfs --daemon start namenode }
  - { expect: { count: standby NameNode, is: 2 }, within: 20s }
  - as: symptom
    host: m1
    run: hdfs dfs -ls hdfs://m1:9000/
    exit: 1
    expect: { output: { contains: Operation category READ is not supported in state standby } }
  - { as: fix, host: [m1, m2], run: hdfs --daemon start zkfc }
  - { wait: 10s }
eventually:
  - goal: "One NameNode is active"
    zh: "有一个 NameNode 处于 active 状态"
    holds: { count: active NameNode, is: 1 }
  - goal: "If it fails, the other one takes over by itself"
    zh: "它出故障时，另一个会自动接管"
    holds: { count: DFSZKFailoverController, is: 2 }
