# yaml-language-server: $schema=../../schemas/scenario.json
name: a failover controller fails to start without ZooKeeper
exercise:
  message: "Unable to start failover controller. Unable to connect to ZooKeeper quorum"
  task: "The failover controller on m1 runs."
  hints:
    - "`zkServer.sh status` shows whether a ZooKeeper server serves."
  reason: "ZooKeeper does not answer at the addresses of ha.zookeeper.quorum: it is not started, or it has no quorum."
  fix: "Start ZooKeeper on most of its hosts first, then the failover controller."
  zh:
    task: "让 m1 上的故障转移控制器运行。"
    hints:
      - "zkServer.sh status 显示 ZooKeeper 服务器是否在提供服务。"
    reason: "ha.zookeeper.quorum 中的地址没有应答：ZooKeeper 没有启动，或者没有达到法定人数。"
    fix: "先在多数主机上启动 ZooKeeper，再启动故障转移控制器。"
cluster: ../ha-hdfs/cluster.yaml
start: formatted
timeline:
  - {
      as: symptom,
      host: m1,
      run: hdfs zkfc,
      exit: nonzero,
      expect:
        {
          output:
            {
              contains: "Unable to start failover controller. Unable to connect to ZooKeeper quorum",
            },
        },
    }
  - as: fix
    steps:
      - { host: all, run: zkServer.sh start }
      - { host: m1, run: hdfs --daemon start zkfc }
  - { wait: 20s }
eventually:
  - goal: "The failover controller on m1 keeps running"
    zh: "m1 上的故障转移控制器持续运行"
    holds: { process: DFSZKFailoverController, host: m1, is: running }
