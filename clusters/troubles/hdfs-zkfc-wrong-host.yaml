# yaml-language-server: $schema=../../schemas/scenario.json
name: a failover controller cannot determine its NameNode ID
exercise:
  message: "Could not get the namenode ID of this node"
  task: "The failover controller on m2 runs."
  hints:
    - "A failover controller belongs to the NameNode of its host."
  reason: "A failover controller looks for a dfs.namenode.rpc-address that is an address of its own host. The host has no NameNode, or its name resolves to another address."
  fix: "Run zkfc on the hosts of the NameNodes. If this is one of them, correct its name in /etc/hosts, or set dfs.ha.namenode.id."
  zh:
    task: "让 m2 上的 ZKFC 运行起来。"
    hints:
      - "故障转移控制器属于它所在主机上的 NameNode。"
    reason: "ZKFC 会在 dfs.namenode.rpc-address 中查找属于本机的地址。这台主机上没有 NameNode，或者它的主机名被解析成了别的地址。"
    fix: "在 NameNode 所在的主机上运行 zkfc。如果本机就是其中之一，请修正 /etc/hosts 中的主机名，或设置 dfs.ha.namenode.id。"
cluster: ../ha-hdfs/cluster.yaml
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - { host: m2, run: hdfs --daemon stop zkfc }
  - as: symptom
    host: m3
    run: hdfs zkfc
    exit: 1
    expect: { output: { contains: Could not get the namenode ID of this node } }
  - { as: fix, host: m2, run: hdfs --daemon start zkfc }
  - { wait: 10s }
eventually:
  - goal: "The failover controller on m2 runs"
    zh: "m2 上的故障转移控制器在运行"
    holds: { process: DFSZKFailoverController, host: m2, is: running }
  - keep: "The file /orders can still be read"
    zh: "文件 /orders 仍然可以读取"
    holds:
      - { hdfs: /orders, length: 11 }
      - { host: m1, run: timeout 30 hdfs dfs -cat /orders, expect: { contains: order 4711 } }
