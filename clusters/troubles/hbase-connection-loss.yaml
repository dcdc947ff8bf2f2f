# yaml-language-server: $schema=../../schemas/scenario.json
name: an HBase client looks for ZooKeeper on localhost
exercise:
  message: "KeeperErrorCode = ConnectionLoss for /hbase/master"
  task: "The client on c1 reaches HBase and creates the table `orders`."
  hints:
    - "At which address does the client look for ZooKeeper? Its messages say it."
    - "Compare conf/hbase-site.xml on c1 and m1."
  reason: "The client does not reach ZooKeeper: the servers are down or have no quorum, or `hbase.zookeeper.quorum` is wrong. Its default is localhost."
  fix: "Set `hbase.zookeeper.quorum` in the hbase-site.xml of the client to the hosts of the ZooKeeper servers. In the exercise, they are m1,m2,m3."
  zh:
    task: "让 c1 上的客户端连上 HBase，并创建表 orders。"
    hints:
      - "客户端到哪个地址去找 ZooKeeper？看它打印的消息。"
      - "比较 c1 和 m1 上的 conf/hbase-site.xml。"
    reason: "客户端连不上 ZooKeeper：服务器没有运行或没有达到法定人数，或者 hbase.zookeeper.quorum 有误。它的默认值是 localhost。"
    fix: "在客户端的 hbase-site.xml 中，把 hbase.zookeeper.quorum 设为 ZooKeeper 服务器所在的主机，练习中是 m1,m2,m3。"
cluster:
  extends: ../hbase/cluster.yaml
  hosts:
    # With the default of 30 retries, a time limit ends the request first, and the message is another.
    c1:
      conf: { hbase-site.xml: { hbase.zookeeper.quorum: localhost, zookeeper.recovery.retry: 3 } }
timeline:
  - as: symptom
    host: c1
    run: echo "create 'orders', 'item'" | hbase shell -n
    exit: 1
    expect: { output: { contains: KeeperErrorCode = ConnectionLoss for /hbase/master } }
  - as: fix
    host: c1
    run: |
      sed -i 's#>localhost<#>m1,m2,m3<#' /root/hbase-2.5.13/conf/hbase-site.xml
      echo "create 'orders', 'item'" | hbase shell -n
eventually:
  - goal: "The client on c1 sees the table `orders`"
    zh: "c1 上的客户端能看到表 orders"
    holds:
      - { hdfs: /hbase/data/default/orders }
      - host: c1
        run: 'echo "count ''orders''" | timeout 60 hbase shell -n'
        expect: { contains: row(s) }
