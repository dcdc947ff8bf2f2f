name: Patroni recovers after ZooKeeper has lost its quorum
matrix: { twin: [{ name: none, limit: 90s }, { name: tight-limit, limit: 10ms }] }
cluster: ./cluster.yaml
timeline:
  - { fault: kill, process: each follower QuorumPeerMain }
  - { expect: { count: primary Patroni, is: 0 }, within: 30s }
  - { wait: 20s }
  - { heal: everything }
  - {
      name: recovery,
      expect: { count: primary Patroni, is: 1 },
      within: "${{ matrix.twin.limit }}",
    }
  - expect:
      [{ znode: /service/demo/members, children: [s1, s2, s3] }, { count: replica Patroni, is: 2 }]
    within: 90s
fails: { by: recovery, when: { twin: tight-limit } }
