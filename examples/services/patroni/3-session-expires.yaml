# Patroni may reacquire the lock itself if it gets there first.
name: a primary whose session expires registers again
matrix: { twin: [{ name: none, limit: 30s }, { name: tight-limit, limit: 10ms }] }
cluster: ./cluster.yaml
timeline:
  - { let: { old: primary Patroni } }
  - { fault: expire-session, process: primary Patroni }
  - {
      name: new session,
      wait: { event: zookeeper/session-held, host: old },
      within: "${{ matrix.twin.limit }}",
    }
  - { expect: { znode: "/service/demo/members/${{ old.host }}", owner: old }, within: 30s }
  - expect:
      [
        { znode: /service/demo/leader, exists: true },
        { count: primary Patroni, is: 1 },
        { count: replica Patroni, is: 2 },
      ]
    within: 90s
fails: { by: new session, when: { twin: tight-limit } }
