# yaml-language-server: $schema=../../schemas/scenario.json
name: a client looks for HBase at the wrong znode
exercise:
  message: "KeeperErrorCode = NoNode for /hbase/master"
  pattern: 'NoNode for \S*/master\b'
  task: "The client on c1 reaches HBase and creates the table `orders`."
  hints:
    - "`zkCli.sh ls /` on m1 shows which znodes there are."
  reason: "The client looks below /hbase, the default of `zookeeper.znode.parent`. This cluster is at /hbase-unsecure. The same message appears if no master runs."
  fix: "Look with `zkCli.sh ls /` where the cluster is, and set `zookeeper.znode.parent` in the hbase-site.xml of the client to the same znode as on the servers."
  zh:
    task: "让 c1 上的客户端连上 HBase，并创建表 orders。"
    hints:
      - "在 m1 上用 zkCli.sh ls / 查看有哪些 znode。"
    reason: "客户端在 /hbase 下查找，这是 zookeeper.znode.parent 的默认值，而这个集群位于 /hbase-unsecure。没有 HMaster 运行时也会出现同样的消息。"
    fix: "用 zkCli.sh ls / 查看集群所在的节点，把客户端 hbase-site.xml 中的 zookeeper.znode.parent 改成与服务器相同的值。"
cluster:
  extends: ../hbase/cluster.yaml
  conf:
    hbase-site.xml: { zookeeper.znode.parent: /hbase-unsecure }
  hosts:
    c1: { conf: { hbase-site.xml: { zookeeper.znode.parent: /hbase } } }
timeline:
  - as: symptom
    host: c1
    run: echo "create 'orders', 'item'" | hbase shell -n
    exit: 1
    expect: { output: { contains: KeeperErrorCode = NoNode for /hbase/master } }
  - as: fix
    host: c1
    run: |
      sed -i 's#>/hbase<#>/hbase-unsecure<#' /root/hbase-2.5.13/conf/hbase-site.xml
      echo "create 'orders', 'item'" | hbase shell -n
eventually:
  - goal: "The client on c1 sees the table `orders`"
    zh: "c1 上的客户端能看到表 orders"
    holds:
      - { hdfs: /hbase/data/default/orders }
      - host: c1
        run: 'echo "count ''orders''" | timeout 60 hbase shell -n'
        expect: { contains: row(s) }
