# With `forceSync=no`, a server acknowledges writes that are only in the page cache.
name: ZooKeeper keeps acknowledged writes through a power failure only with forceSync
matrix: { sync: ["yes", "no"] }
cluster:
  extends: ../../../clusters/zk-ensemble/cluster.yaml
  disk: { isolated: true }
  conf: { zoo.cfg: { forceSync: "${{ matrix.sync }}" } }
without:
  - { invariant: zookeeper/durability, because: a step looks for the loss on both sides }
  - { invariant: zookeeper/primary-integrity, because: the same loss violates it }
  - { invariant: zookeeper/agreement, because: the same loss violates it }
timeline:
  - { host: m1, run: zkCli.sh create /old >/dev/null 2>&1 }
  - { wait: 40s, note: the beginning of the log is written back }
  - {
      host: m1,
      run: "for i in $(seq 50); do echo create /order-$i $i; done | zkCli.sh >/dev/null 2>&1",
    }
  - { fault: power-off, host: all }
  - { heal: everything }
  - { expect: { cluster: whole }, within: 1m }
  - { host: m1, run: zkCli.sh ls -R / 2>/dev/null | grep -c /order-, expect: "50", as: read }
fails: { by: read, when: { sync: "no" } }
