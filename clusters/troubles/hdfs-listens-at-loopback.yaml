# yaml-language-server: $schema=../../schemas/scenario.json
name: the NameNode listens on 127.0.1.1, where other hosts cannot reach it
exercise:
  message: "Problem connecting to server: m1/192.168.0.2:9000"
  task: "The DataNode on m2 serves."
  hints:
    - "`ss -ltn` on m1 shows at which address the port 9000 listens."
  reason: "Nothing listens at this address: the NameNode does not run, or it listens at another one. Often /etc/hosts there gives its own name the address 127.0.1.1, as Debian and Ubuntu do. The NameNode listens at the address of its name, so only local programs then reach it."
  fix: "Write the address that the others use into /etc/hosts on its host, and restart the NameNode. Or set dfs.namenode.rpc-bind-host to 0.0.0.0."
  zh:
    task: "让 m2 上的 DataNode 提供服务。"
    hints:
      - "在 m1 上执行 ss -ltn，查看端口 9000 监听在哪个地址。"
    reason: "这个地址上没有程序监听：NameNode 没有运行，或者监听在别的地址。常见的原因是它的 /etc/hosts 把自己的主机名写成 127.0.1.1，这是 Debian 和 Ubuntu 的默认做法。NameNode 监听在自己主机名对应的地址，所以只有本机的程序能连上。"
    fix: "在该主机的 /etc/hosts 中写上其他主机使用的地址，再重启 NameNode。也可以把 dfs.namenode.rpc-bind-host 设为 0.0.0.0。"
cluster:
  plugins: [hdfs-ha]
  hosts: { m1: { ip: 192.168.0.2 }, m2: { ip: 192.168.0.3 } }
  conf:
    workers: "m1\nm2\n"
    core-site.xml: { fs.defaultFS: "hdfs://m1:9000" }
    hdfs-site.xml: { dfs.replication: 1 }
timeline:
  - host: m1
    run: |
      hdfs --daemon stop namenode
      sed -i 's/192.168.0.2/127.0.1.1/' /etc/hosts
      hdfs --daemon start namenode
  - { host: m2, run: hdfs --daemon stop datanode }
  - { host: m2, run: hdfs --daemon start datanode }
  - expect:
      { log: DataNode, host: m2, contains: "Problem connecting to server: m1/192.168.0.2:9000" }
    within: 15s
  - as: symptom
    host: m2
    run: 'grep -hE "WARN|ERROR|FATAL" /root/hadoop-3.3.6/logs/*-datanode-*.log | tail -n 1'
  - as: fix
    host: m1
    run: |
      sed -i 's/127.0.1.1/192.168.0.2/' /etc/hosts
      hdfs --daemon stop namenode
      hdfs --daemon start namenode
  - { wait: 20s }
eventually:
  - goal: "The DataNode on m2 serves"
    zh: "m2 上的 DataNode 提供服务"
    holds: { role: DataNode, host: m2, is: serving }
  - goal: "A client on m2 reaches the NameNode"
    zh: "m2 上的客户端可以访问 NameNode"
    holds: { host: m2, run: "timeout 30 hdfs dfs -ls /" }
