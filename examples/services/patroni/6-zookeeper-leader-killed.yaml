name: the primary survives the loss of the ZooKeeper leader
matrix: { twin: [{ name: none, limit: 10s }, { name: tight-limit, limit: 10ms }] }
cluster: ./cluster.yaml
let: { old: primary Patroni }
always: { role: Patroni, host: old, is: primary }
timeline:
  - { fault: kill, process: leader QuorumPeerMain }
  - {
      name: election,
      expect: { count: leader QuorumPeerMain, is: 1 },
      within: "${{ matrix.twin.limit }}",
    }
  - { expect: { znode: /service/demo/leader, owner: old }, for: 25s }
fails: { by: election, when: { twin: tight-limit } }
