# yaml-language-server: $schema=../../schemas/scenario.json
# For `quorate explore`. No key cures the known causes, which each take one server out, so they are accepted.
name: ZooKeeper for storms
cluster: ../zk-ensemble/cluster.yaml
timeline: []
nemesis:
  accept:
    - { cause: zookeeper/epoch-ahead, because: only an operator can end it }
    - { cause: zookeeper/epoch-behind-snapshot, because: only an operator can end it }
