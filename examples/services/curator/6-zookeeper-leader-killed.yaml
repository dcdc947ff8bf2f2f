name: the primary survives the loss of the ZooKeeper leader
matrix: { twin: [none, resigns-at-once] }
cluster: { extends: ./cluster.yaml, programs: { Latch: { env: { BUG: "${{ matrix.twin }}" } } } }
let: { old: primary Latch, others: each standby Latch }
never: { event: role/state, host: others, state: primary }
timeline:
  - { fault: kill, process: leader QuorumPeerMain }
  - { wait: { event: role/state, host: old, state: standby }, within: 10s }
  - { expect: { role: Latch, host: old, is: primary }, within: 10s }
  - { wait: 7s }
fails: { by: never, when: { twin: resigns-at-once } }
