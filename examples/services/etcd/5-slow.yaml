# etcd's election timeout is 1 s.
name: the leader stays on slow and lossy links
matrix: { delay: [100ms, 3s] }
cluster: ./cluster.yaml
workloads: { users: { workload: node/clients, host: c1, staying: true } }
timeline:
  - { expect: { measure: users.acknowledged, is: at least 15 }, within: 1m }
  - { host: each Etcd, run: Etcdctl endpoint health, within: 20s }
  - { let: { old: leader Etcd, others: each follower Etcd } }
  - { fault: delay, between: [old, others], by: "${{ matrix.delay }}" }
  - { fault: loss, between: [old, others], rate: 2% }
  - { name: it stays, expect: { role: Etcd, host: old, is: leader }, for: 4s }
  - { heal: everything, as: healed }
  - { expect: { measure: users.acknowledged-writes, since: healed, is: at least 5 }, within: 1m }
fails: { by: it stays, when: { delay: 3s } }
