# As few JVMs as a failover needs, so that every one of them matters.
plugins: [zookeeper, yarn-ha]
hosts:
  first: { roles: [ResourceManager] }
  heir: { roles: [ResourceManager] }
  third: { roles: [QuorumPeerMain, NodeManager] }
conf:
  workers: |
    third
  yarn-site.xml:
    yarn.resourcemanager.ha.enabled: true
    yarn.resourcemanager.cluster-id: yarn
    yarn.resourcemanager.ha.rm-ids: rm1,rm2
    yarn.resourcemanager.hostname.rm1: first
    yarn.resourcemanager.hostname.rm2: heir
    yarn.resourcemanager.connect.retry-interval.ms: 1000
    yarn.resourcemanager.zk-timeout-ms: 6000
    hadoop.zk.address: third:2181
    yarn.resourcemanager.recovery.enabled: true
    yarn.resourcemanager.store.class: org.apache.hadoop.yarn.server.resourcemanager.recovery.ZKRMStateStore
