# yaml-language-server: $schema=../../schemas/scenario.json
# The active NameNode dies while the standby's disk is full. There is no candidate, so the lock
# stays free. The first NameNode to recover becomes active: here the standby, once disk space is
# freed.
name: the active NameNode dies while the standby is unhealthy
cluster: ./cluster.yaml
let: { old: active NameNode, new: standby NameNode }
timeline:
  - { fault: disk, host: new, is: full, free: 50MB, as: full }
  - expect: { role: DFSZKFailoverController, host: new, is: withdrawn }
    within: 2s
  - { fault: kill, process: NameNode, host: old, as: death }
  - expect: { znode: /hadoop-ha/hdfs-cluster/ActiveStandbyElectorLock, exists: false }
    within: 4s
  - { expect: { count: active NameNode, is: 0 }, for: 1m }
  - { heal: full, as: room }
  - expect: { role: NameNode, host: new, is: active }
    within: 5s
    since: room
