# yaml-language-server: $schema=../../schemas/scenario.json
name: the NameNode rejects a DataNode whose address has no reverse DNS entry
exercise:
  message: "Datanode denied communication with namenode because hostname cannot be resolved"
  task: "The DataNode on m3 serves."
  hints:
    - "`getent hosts 192.168.0.4` shows what a host finds."
  reason: "A NameNode looks up the name of each DataNode by its address. Neither /etc/hosts nor DNS knows this address. This is usual with containers."
  fix: "Add a line with the address and the name to /etc/hosts on all NameNodes, or let the DNS answer. Then restart the DataNode, because a NameNode looks up the name only once per connection. dfs.namenode.datanode.registration.ip-hostname-check switches the check off."
  zh:
    task: "让 m3 上的 DataNode 提供服务。"
    hints:
      - "getent hosts 192.168.0.4 显示主机能查到的名字。"
    reason: "NameNode 按地址查找每个 DataNode 的主机名。/etc/hosts 和 DNS 都不认识这个地址。这在容器环境中很常见。"
    fix: "在所有 NameNode 的 /etc/hosts 中加入该地址和主机名，或者配置 DNS。然后重启 DataNode，因为 NameNode 对每个连接只查找一次主机名。dfs.namenode.datanode.registration.ip-hostname-check 可以关闭这项检查。"
cluster: ../ha-hdfs/cluster.yaml
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - { host: [m1, m2], run: sed -i /m3/d /etc/hosts }
  - { host: m3, run: hdfs --daemon stop datanode }
  - { host: m3, run: hdfs --daemon start datanode }
  - expect:
      log: DataNode
      host: m3
      contains: Datanode denied communication with namenode because hostname cannot be resolved
    within: 5s
  - as: symptom
    host: m3
    run: 'grep -hE "WARN|ERROR|FATAL" /root/hadoop-3.3.6/logs/*-datanode-*.log | tail -n 1'
  - { as: fix, host: [m1, m2], run: echo 192.168.0.4 m3 >> /etc/hosts }
  - { host: m3, run: hdfs --daemon stop datanode && hdfs --daemon start datanode }
  - { wait: 10s }
eventually:
  - goal: "The DataNode on m3 serves"
    zh: "m3 上的 DataNode 提供服务"
    holds: { role: DataNode, host: m3, is: serving }
  - keep: "The file /orders can still be read"
    zh: "文件 /orders 仍然可以读取"
    holds:
      - { hdfs: /orders, length: 11 }
      - { host: m1, run: timeout 30 hdfs dfs -cat /orders, expect: { contains: order 4711 } }
