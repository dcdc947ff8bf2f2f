# yaml-language-server: $schema=../../schemas/scenario.json
# The disk fills up on the active NameNode's host. With less than 100 MB left
# (dfs.namenode.resource.du.reserved) the NameNode reports itself unhealthy at the
# next health check. Its controller releases the lock, and the NameNode steps down
# when asked. Nothing is fenced. Once space is freed, it becomes a healthy
# standby.
name: the active NameNode steps down when its disk fills up
cluster: ./cluster.yaml
let: { old: active NameNode, new: standby NameNode }
workloads:
  writer: { workload: hdfs-ha/append, host: m3, path: /orders.log, every: 200ms }
timeline:
  - { wait: 3s }
  - { fault: disk, host: old, is: full, free: 50MB, as: full }
  - expect: { role: NameNode, host: new, is: active }
    within: 3s
    since: full
  - expect: { role: NameNode, host: old, is: standby }
  - expect: { event: hadoop-common/fencing, method: { not: graceful }, times: 0 }
  - host: m3
    run: hdfs haadmin -checkHealth ${{ old.id }}
    exit: 255
    expect: { stderr: { contains: The NameNode has no resources available } }
  - heal: full
  - { host: m3, run: "hdfs haadmin -checkHealth ${{ old.id }}", expect: { output: "" } }
  - { wait: 5s }
eventually:
  - { measure: writer.lost, is: 0 }
  - { measure: hdfs-ha.without-active, is: at most 3s }
