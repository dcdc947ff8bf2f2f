# yaml-language-server: $schema=../../schemas/scenario.json
name: an HBase client uses the wrong parent znode
exercise:
  message: "KeeperErrorCode = NoNode for /hbase/master"
  task: "The client on c1 reaches HBase and creates the table `orders`."
  hints:
    - "`zkCli.sh ls /` on m1 shows which znodes there are."
  reason: "No master has written to the znode in the message. None runs, or `zookeeper.znode.parent` differs between the client and the servers. Its default is /hbase."
  fix: "Look with `zkCli.sh ls /` where the cluster is, and set `zookeeper.znode.parent` in the hbase-site.xml of the client to the same znode as on the servers."
  zh:
    task: "让 c1 上的客户端连上 HBase，并创建表 orders。"
    hints:
      - "在 m1 上用 zkCli.sh ls / 查看有哪些 znode。"
    reason: "没有 HMaster 写过消息中的节点：HMaster 没有运行，或者客户端与服务器的 zookeeper.znode.parent 不同。它的默认值是 /hbase。"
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
