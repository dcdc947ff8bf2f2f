# yaml-language-server: $schema=../../schemas/scenario.json
name: a client cannot connect to any NameNode
exercise:
  message: "failed on connection exception: java.net.ConnectException: Connection refused"
  task: "One of the NameNodes is active."
  hints:
    - "`jps` shows which daemons run on a host."
  reason: "Nothing listens at the address of the NameNode. The process has ended, or the address in core-site.xml or hdfs-site.xml is wrong."
  fix: "Look with `jps` whether the NameNode runs, read its log, and start it."
  zh:
    task: "让其中一个 NameNode 处于 active 状态。"
    hints:
      - "jps 显示主机上运行着哪些守护进程。"
    reason: "NameNode 的地址上没有程序监听。进程已经结束，或者 core-site.xml、hdfs-site.xml 中的地址写错了。"
    fix: "用 jps 查看 NameNode 是否在运行，阅读它的日志，然后启动它。"
cluster: ../ha-hdfs/cluster.yaml
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - { host: [m1, m2], run: hdfs --daemon stop namenode }
  - as: symptom
    host: m1
    run: hdfs haadmin -getServiceState nn1
    exit: 255
    expect:
      {
        output:
          {
            contains: "failed on connection exception: java.net.ConnectException: Connection refused",
          },
      }
  - { as: fix, host: [m1, m2], run: hdfs --daemon start namenode }
  - { wait: 20s }
eventually:
  - goal: "One NameNode is active"
    zh: "有一个 NameNode 处于 active 状态"
    holds: { count: active NameNode, is: 1 }
  - goal: "The file /orders can be read"
    zh: "文件 /orders 可以读取"
    holds:
      - { hdfs: /orders, length: 11 }
      - { host: m1, run: timeout 30 hdfs dfs -cat /orders, expect: { contains: order 4711 } }
