# yaml-language-server: $schema=../../schemas/scenario.json
name: an invariant catches a deposed master that keeps writing
cluster:
  extends: ../zk-ensemble/cluster.yaml
  plugins: [recipes]
  hosts: { c1: { roles: master-candidate }, c2: { roles: master-candidate } }
start: running
let: { old: master of master-candidate }
timeline:
  - { fault: recipes/ignore-lost-lock, process: master-candidate, host: old }
  - { fault: pause, process: master-candidate, host: old, for: 12s }
  - { wait: 15s }
fails: { by: recipes/one-master }
