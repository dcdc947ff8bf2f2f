# yaml-language-server: $schema=../../schemas/scenario.json
# The standby's failover controller is killed. Nothing happens at first, but failover is
# no longer possible. When the active NameNode dies too, its controller releases the lock,
# and the lock stays free. When the killed controller is restarted, the standby becomes
# active.
name: a standby cannot take over while its ZKFC is down
cluster: ./cluster.yaml
let: { old: active NameNode, new: standby NameNode }
timeline:
  - { fault: kill, process: DFSZKFailoverController, host: new }
  - expect:
      - { role: NameNode, host: old, is: active }
      - { role: NameNode, host: new, is: standby }
    for: 30s
    note: well beyond the session's 10 s; nobody misses him
  - { fault: kill, process: NameNode, host: old, as: death }
  - wait: { event: hadoop-common/lock-lost, host: old }
    within: 3s
    since: death
  - expect: { role: NameNode, host: new, is: standby }
    for: 30s
  - { host: new, run: hdfs --daemon start zkfc, as: start }
  - expect: { role: NameNode, host: new, is: active }
    within: 8s
    since: start
