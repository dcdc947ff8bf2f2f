# yaml-language-server: $schema=../../schemas/scenario.json
name: a backup becomes master, and the old master is fenced
note: |
  When the paused master resumes, it still considers itself the leader. Each of its writes is
  conditional on its znode still existing, so `recipes/one-master` holds.
cluster:
  extends: ../zk-ensemble/cluster.yaml
  plugins: [recipes]
  hosts: { c1: { roles: master-candidate }, c2: { roles: master-candidate } }
start: running
let: { old: master of master-candidate, new: backup of master-candidate }
timeline:
  - { fault: pause, process: master-candidate, host: old, for: 12s, as: nap }
  - shows: B11
    expect: { event: recipes/master-worked, host: new, times: at least 1 }
    within: 4s..9s
    since: nap
  - { wait: nap }
  - { expect: { role: master-candidate, host: old, is: backup }, within: 2s }
  - { expect: { count: master of master-candidate, is: 1 }, for: 5s }
