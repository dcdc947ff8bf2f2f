extends: ./zookeeper.yaml
programs:
  Zk: { env: { FORCE_SYNC: "no" } }
