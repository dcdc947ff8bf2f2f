name: a paused primary stops serving once it has been replaced
matrix: { twin: [none, never-steps-down] }
cluster: { extends: ./cluster.yaml, programs: { Latch: { env: { BUG: "${{ matrix.twin }}" } } } }
workloads: { users: { workload: node/clients, host: c1, staying: true } }
timeline:
  - { let: { old: primary Latch, others: each standby Latch } }
  - { wait: 1s }
  - { fault: pause, process: primary Latch, as: frozen }
  - { wait: { event: role/state, host: others, state: primary }, within: 15s }
  - { wait: 2s }
  - { heal: frozen, as: healed }
  - { expect: { role: Latch, host: old, is: standby }, within: 10s }
  - { wait: 1s }
  - { expect: { measure: users.acknowledged-writes, since: healed, is: at least 5 }, within: 1m }
fails: { by: linearizability, when: { twin: never-steps-down } }
