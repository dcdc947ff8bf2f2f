# yaml-language-server: $schema=../../schemas/scenario.json
# The active NameNode's failover controller exits, and the other controller cannot ask that NameNode
# to step down. `shell(/bin/true)` reports success without stopping anything. Until the old NameNode
# tries to write, it reports that a new directory does not exist. `sshfence` would kill it.
name: a NameNode serves stale reads when fencing only pretends to succeed
matrix: { fencing: [shell(/bin/true), sshfence] }
cluster:
  extends: ../ha-hdfs/cluster.yaml
  without: { warning: hadoop-common/only-sshfence, because: the host can be reached here }
  conf: { hdfs-site.xml: { dfs.ha.fencing.methods: "${{ matrix.fencing }}" } }
let: { old: active NameNode, new: standby NameNode }
timeline:
  - { fault: partition, between: [old, new], ports: [9000] }
  - { fault: kill, process: DFSZKFailoverController, host: old }
  - { expect: { role: NameNode, host: new, is: active }, within: 1m }
  - { host: m3, run: "hdfs dfs -fs hdfs://${{ new.host }}:9000 -mkdir /orders" }
  - host: m3
    run: hdfs dfs -fs hdfs://${{ old.host }}:9000 -ls /orders
    exit: 1
    expect: { stderr: { not: { contains: No such file or directory } } }
    as: read
fails: { by: read, when: { fencing: shell(/bin/true) } }
