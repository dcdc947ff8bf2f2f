# yaml-language-server: $schema=../../schemas/scenario.json
# The active NameNode's failover controller is killed. The lock stays until its session expires,
# after 10 to 12 s. Then the other controller asks the NameNode to step down, and it does. Nothing
# is fenced.
name: killing the active NameNode's ZKFC triggers a failover
cluster: ./cluster.yaml
let: { old: active NameNode, new: standby NameNode }
timeline:
  - { fault: kill, process: DFSZKFailoverController, host: old, as: death }
  - expect: { role: NameNode, host: new, is: active }
    within: 6s..14s
    since: death
    shows: B39
  - expect: { role: NameNode, host: old, is: standby }
    note: asked to step down, and not killed
  - expect: { event: hadoop-common/fencing, method: { not: graceful }, since: death, times: 0 }
