name: a standby replaces a partitioned primary
matrix: { twin: [{ name: none, limit: 15s }, { name: tight-limit, limit: 2s }] }
cluster: ./cluster.yaml
timeline:
  - { let: { old: primary Latch, others: each standby Latch } }
  - { fault: partition, between: [old, each QuorumPeerMain], as: cut }
  - {
      name: takeover,
      wait: { event: role/state, host: others, state: primary },
      within: "${{ matrix.twin.limit }}",
    }
  - { expect: { role: Latch, host: old, is: standby } }
  - { heal: cut }
  - { expect: { znode: /service/latch, numChildren: 3 }, within: 20s }
  - { expect: { role: Latch, host: old, is: standby } }
fails: { by: takeover, when: { twin: tight-limit } }
