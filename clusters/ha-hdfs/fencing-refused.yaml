# yaml-language-server: $schema=../../schemas/scenario.json
# The fencing method shell(/bin/false) always fails. This has no effect while the old NameNode
# responds to the step-down request. Here it was killed, so fencing fails, and the other NameNode
# does not become active. The controller releases the lock, waits a second, and tries again. When
# the old NameNode is back, one of the two becomes active.
name: a fencing method that always fails blocks the failover
cluster:
  extends: ./cluster.yaml
  conf: { hdfs-site.xml: { dfs.ha.fencing.methods: shell(/bin/false) } }
let: { old: active NameNode, new: standby NameNode }
timeline:
  - { fault: kill, process: NameNode, host: old, as: death }
  - expect:
      log: DFSZKFailoverController
      host: new
      contains: Unable to fence service by any configured method.
    within: 6s
    since: death
  - { expect: { count: active NameNode, is: 0 }, for: 30s }
  - { host: old, run: hdfs --daemon start namenode, as: back }
  - expect:
      - { count: active NameNode, is: 1 }
      - { count: standby NameNode, is: 1 }
    within: 10s
    since: back
