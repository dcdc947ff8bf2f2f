name: a paused leader serves no stale read when it resumes
cluster: ./cluster.yaml
workloads: { users: { workload: node/clients, host: c1, staying: true } }
timeline:
  - { expect: { measure: users.acknowledged, is: at least 15 }, within: 1m }
  - { host: e1, run: Etcdctl put colour red, within: 20s }
  - { let: { old: leader Etcd, others: each follower Etcd } }
  - { fault: pause, process: leader Etcd, as: frozen }
  - { wait: { event: role/state, host: others, state: leader }, within: 20s }
  - { host: others, run: Etcdctl put colour blue, within: 20s }
  - { heal: frozen, as: healed }
  # The read may fail at first, but the first answer must be the new value.
  - { host: old, run: until Get colour; do sleep 0.1; done, expect: blue }
  - { expect: { role: Etcd, host: old, is: follower }, within: 20s }
  - { expect: { measure: users.acknowledged-writes, since: healed, is: at least 5 }, within: 1m }
