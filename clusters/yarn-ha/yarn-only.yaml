# yaml-language-server: $schema=../../schemas/cluster.json
# Two ResourceManagers and three NodeManagers without HDFS, for scenarios that run no jobs.
name: yarn-only
plugins: [zookeeper, yarn-ha]
hosts:
  m1: { ip: 192.168.0.2 }
  m2: { ip: 192.168.0.3 }
  m3: { ip: 192.168.0.4 }
conf:
  workers: |
    m1
    m2
    m3
  zoo.cfg:
    server.1: m1:2888:3888
    server.2: m2:2888:3888
    server.3: m3:2888:3888
  yarn-site.xml:
    yarn.resourcemanager.ha.enabled: true
    yarn.resourcemanager.cluster-id: appcluster-yarn
    yarn.resourcemanager.ha.rm-ids: rm1,rm2
    yarn.resourcemanager.hostname.rm1: m1
    yarn.resourcemanager.hostname.rm2: m2
    hadoop.zk.address: m1:2181,m2:2181,m3:2181
    yarn.resourcemanager.recovery.enabled: true
    yarn.resourcemanager.store.class: >-
      org.apache.hadoop.yarn.server.resourcemanager.recovery.ZKRMStateStore
    # Ten minutes by default.
    yarn.nm.liveness-monitor.expiry-interval-ms: 30000
# Daemons also restart this quickly, as in the real runs that the scenarios were compared with.
startup:
  QuorumPeerMain: 600ms..900ms
  ResourceManager: 800ms..1400ms
  NodeManager: 900ms..1500ms
