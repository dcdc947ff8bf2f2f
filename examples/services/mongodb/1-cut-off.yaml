# With w: 1, the old primary acknowledges writes until it steps down, and rolls them back when it rejoins.
name: no acknowledged write is lost when the primary is partitioned
matrix: { w: [majority, 1] }
cluster:
  extends: ./cluster.yaml
  programs:
    Adapter: { env: { W: "${{ matrix.w }}" } }
workloads: { users: { workload: node/clients, host: c1 } }
timeline:
  - { expect: { measure: users.acknowledged, is: at least 30 }, within: 1m }
  - { let: { old: primary Mongod, others: each secondary Mongod } }
  - { fault: partition, between: [old, others], as: cut }
  - { wait: { event: role/state, host: others, state: primary }, within: 1m }
  - { wait: 5s }
  - { heal: cut, as: healed }
  - { wait: { event: role/state, host: old, state: rollback }, within: 1m }
  - { expect: [{ count: primary Mongod, is: 1 }, { count: secondary Mongod, is: 2 }], within: 1m }
  - { expect: { measure: users.acknowledged-writes, since: healed, is: at least 5 }, within: 1m }
eventually: { measure: users.lost, is: 0 }
fails: { by: lost-writes, when: { w: 1 } }
