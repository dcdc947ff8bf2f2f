# yaml-language-server: $schema=../../schemas/scenario.json
# `sshfence` logs in to the old NameNode's host. If that host is powered off, fencing fails and no
# NameNode becomes active. A second fencing method that succeeds unblocks the failover;
# hdfs-stale-read.yaml shows the risk of the one used here.
name: sshfence alone cannot fence a powered-off host
matrix: { second: ["", shell(/bin/true)] }
cluster:
  extends: ../ha-hdfs/cluster.yaml
  network: { unreachable: neighbour }
  without: { warning: hadoop-common/only-sshfence, because: that is the cause }
  conf:
    hdfs-site.xml:
      dfs.ha.fencing.methods: |
        sshfence
        ${{ matrix.second }}
let: { old: active NameNode, new: standby NameNode }
timeline:
  - { fault: power-off, host: old }
  - { expect: { role: NameNode, host: new, is: active }, within: 70s, as: takeover }
fails: { by: takeover, when: { second: "" } }
