# yaml-language-server: $schema=../../schemas/scenario.json
# For `quorate explore`. The ensemble needs no cure, and no cause is accepted.
name: ZooKeeper for storms
cluster: ../zk-ensemble/cluster.yaml
timeline: []
