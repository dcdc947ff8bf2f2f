# yaml-language-server: $schema=../../schemas/cluster.json
# Three servers with a TLS port, and a client. The keystores that the configuration references exist
# and hold valid certificates, as if an administrator had created them.
name: zk-tls
extends: ../zk-ensemble/cluster.yaml
hosts: { c1: {} }
conf:
  zoo.cfg:
    secureClientPort: 2281
    serverCnxnFactory: org.apache.zookeeper.server.NettyServerCnxnFactory
    ssl.keyStore.location: /etc/zookeeper/server.jks
    ssl.keyStore.password: changeit
    ssl.trustStore.location: /etc/zookeeper/trust.jks
    ssl.trustStore.password: changeit
    ssl.quorum.keyStore.location: /etc/zookeeper/server.jks
    ssl.quorum.keyStore.password: changeit
    ssl.quorum.trustStore.location: /etc/zookeeper/trust.jks
    ssl.quorum.trustStore.password: changeit
