name: a killed leader is replaced, and rejoins
cluster: ./cluster.yaml
workloads: { users: { workload: node/clients, host: c1, staying: true } }
timeline:
  - { expect: { measure: users.acknowledged, is: at least 15 }, within: 1m }
  - { let: { old: leader Etcd } }
  - { fault: kill, process: leader Etcd }
  - { expect: { count: leader Etcd, is: 1 }, within: 20s }
  - { host: c1, run: "Etcdctl --endpoints e1:2379,e2:2379,e3:2379 put missed 1", within: 20s }
  - { heal: everything, as: healed }
  - { host: old, run: Get missed, expect: "1", within: 30s }
  - { expect: { measure: users.acknowledged-writes, since: healed, is: at least 5 }, within: 1m }
