name: a replica replaces a partitioned primary
matrix: { twin: [{ name: none, limit: 40s }, { name: tight-limit, limit: 5s }] }
cluster: ./cluster.yaml
timeline:
  - { let: { old: primary Patroni, others: each replica Patroni } }
  - { fault: partition, between: [old, each QuorumPeerMain], as: cut }
  - {
      name: takeover,
      wait: { event: role/state, host: others, state: primary },
      within: "${{ matrix.twin.limit }}",
    }
  - { expect: { znode: /service/demo/leader, owner: others } }
  - { heal: cut }
  - { expect: { role: Patroni, host: old, is: replica }, within: 90s }
fails: { by: takeover, when: { twin: tight-limit } }
