# yaml-language-server: $schema=../../schemas/scenario.json
# A target for `quorate explore`. The known failure modes each take out one server and have no configuration
# fix, so they are accepted.
name: ZooKeeper under random fault schedules
cluster: ../zk-ensemble/cluster.yaml
timeline: []
nemesis:
  accept:
    - { cause: zookeeper/epoch-ahead, because: only an operator can end it }
    - { cause: zookeeper/epoch-behind-snapshot, because: only an operator can end it }
