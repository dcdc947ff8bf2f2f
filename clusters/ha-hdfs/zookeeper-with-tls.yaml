# yaml-language-server: $schema=../../schemas/scenario.json
# Hadoop 3.3 has no settings for TLS to ZooKeeper, but its ZooKeeper client reads them from Java options, set
# here for the failover controllers. Other hosts cannot reach the plaintext port, so the controllers need TLS.
name: failover controllers connect to ZooKeeper over TLS
cluster:
  extends: ./cluster.yaml
  conf:
    zoo.cfg:
      clientPortAddress: 127.0.0.1
      secureClientPort: 2281
      serverCnxnFactory: org.apache.zookeeper.server.NettyServerCnxnFactory
      ssl.keyStore.location: /etc/zookeeper/server.jks
      ssl.keyStore.password: changeit
      ssl.trustStore.location: /etc/zookeeper/trust.jks
      ssl.trustStore.password: changeit
    core-site.xml: { ha.zookeeper.quorum: "m1:2281,m2:2281,m3:2281" }
    hadoop-env.sh:
      - |
        export HDFS_NAMENODE_USER=root HDFS_DATANODE_USER=root HDFS_ZKFC_USER=root HDFS_JOURNALNODE_USER=root
        export HDFS_ZKFC_OPTS="
          -Dzookeeper.client.secure=true
          -Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty
          -Dzookeeper.ssl.keyStore.location=/etc/hadoop/client.jks
          -Dzookeeper.ssl.keyStore.password=changeit
          -Dzookeeper.ssl.trustStore.location=/etc/hadoop/trust.jks
          -Dzookeeper.ssl.trustStore.password=changeit"
let: { old: active NameNode, new: standby NameNode }
timeline:
  - host: m3
    run: nc -z m1 2181
    exit: 1
  - { fault: kill, process: NameNode, host: old }
  - { expect: { role: NameNode, host: new, is: active }, within: 10s }
