# A serializable read is answered by one member alone, so the deposed leader returns old values.
name: a partitioned leader is replaced, and serves no stale read
matrix: { reads: [{ name: linearizable, flag: l }, { name: serializable, flag: s }] }
cluster: ./cluster.yaml
workloads: { users: { workload: node/clients, host: c1, staying: true } }
timeline:
  - { expect: { measure: users.acknowledged, is: at least 15 }, within: 1m }
  - { host: c1, run: "Etcdctl --endpoints e1:2379 put colour red", within: 20s }
  - { let: { old: leader Etcd, others: each follower Etcd } }
  - { fault: partition, between: [old, others], as: cut }
  - { wait: { event: role/state, host: others, state: leader }, within: 20s }
  - { host: others, run: Etcdctl put colour blue, within: 20s }
  - name: no stale read
    host: c1
    run: >-
      Get --endpoints ${{ old.host }}:2379 --consistency ${{ matrix.reads.flag }}
      --command-timeout 2s colour || echo unavailable
    expect: unavailable
  - { heal: cut, as: healed }
  - { host: old, run: Get colour, expect: blue, within: 30s }
  - { expect: { measure: users.acknowledged-writes, since: healed, is: at least 5 }, within: 1m }
fails: { by: no stale read, when: { reads: serializable } }
