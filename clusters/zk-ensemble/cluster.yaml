# yaml-language-server: $schema=../../schemas/cluster.json
# The textbook's three hosts, each with a ZooKeeper server. The configuration is zoo_sample.cfg
# (tickTime 2000, initLimit 10, syncLimit 5, clientPort 2181) plus the properties below.
name: zk-ensemble
plugins: [zookeeper]
hosts:
  m1: { ip: 192.168.0.2 }
  m2: { ip: 192.168.0.3 }
  m3: { ip: 192.168.0.4 }
conf:
  zoo.cfg:
    dataDir: /root/zookeeper-3.8.4/data
    server.1: m1:2888:3888
    server.2: m2:2888:3888
    server.3: m3:2888:3888
# Daemons also restart this quickly, as in the real runs that the scenarios were compared with.
startup:
  QuorumPeerMain: 600ms..900ms
