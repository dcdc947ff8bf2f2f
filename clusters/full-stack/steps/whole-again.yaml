# yaml-language-server: $schema=../../../schemas/steps.json
# Every service is healthy: one master is active, the others are on standby, and all workers have registered.
steps:
  - expect:
      - { count: leader QuorumPeerMain, is: 1 }
      - { count: follower QuorumPeerMain, is: 4 }
      - { count: active NameNode, is: 1 }
      - { count: standby NameNode, is: 1 }
      - { count: serving DataNode, is: 5 }
      - { count: active ResourceManager, is: 1 }
      - { count: standby ResourceManager, is: 1 }
      - { count: registered NodeManager, is: 5 }
      - { count: active HMaster, is: 1 }
      - { count: backup HMaster, is: 1 }
      - { count: online HRegionServer, is: 5 }
    within: 5m
