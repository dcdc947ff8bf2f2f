name: a primary whose session expires is replaced and registers again
matrix: { twin: [none, registers-once] }
cluster: { extends: ./cluster.yaml, programs: { Latch: { env: { BUG: "${{ matrix.twin }}" } } } }
timeline:
  - { let: { old: primary Latch, others: each standby Latch } }
  - { expect: { znode: /service/members, numChildren: 3 }, within: 10s }
  - { fault: expire-session, process: primary Latch }
  - { wait: { event: role/state, host: others, state: primary }, within: 10s }
  - {
      name: registered,
      expect: { znode: "/service/members/${{ old.host }}", owner: old },
      within: 10s,
    }
fails: { by: registered, when: { twin: registers-once } }
