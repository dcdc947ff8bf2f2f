# yaml-language-server: $schema=../../schemas/scenario.json
name: a naming service issues no duplicate names when the leader dies
note: |
  ZooKeeper numbers the sequential znodes under one parent. If a response is lost, its number is
  skipped, so the names have gaps, but `recipes/names-unique` always holds.
cluster:
  extends: ../zk-ensemble/cluster.yaml
  plugins: [recipes]
  hosts: { c1: { roles: id-maker }, c2: { roles: id-maker } }
  conf: { recipes.properties: { every: 200ms } }
start: running
timeline:
  - { wait: 2s }
  - { fault: kill, process: leader QuorumPeerMain, as: killed }
  - { expect: { count: leader QuorumPeerMain, is: 1 }, within: 10s }
  - { shows: B7, expect: { event: recipes/named, times: at least 30 }, within: 10s }
