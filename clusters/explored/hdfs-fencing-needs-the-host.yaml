# yaml-language-server: $schema=../../schemas/scenario.json
# `sshfence` logs in to the host of the old NameNode. If that host has no power, fencing fails and
# no NameNode becomes active. A second method that succeeds ends the wait; hdfs-stale-read.yaml
# shows the price of this one.
name: sshfence alone cannot fence a host without power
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
