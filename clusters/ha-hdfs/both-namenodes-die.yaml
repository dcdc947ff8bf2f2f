# yaml-language-server: $schema=../../schemas/scenario.json
# Both NameNodes are killed, so the election has no candidate. The first one to restart becomes
# active. If the breadcrumb in ZooKeeper names it, no fencing is needed. If it names the other
# NameNode, that one is asked to step down, does not respond, and is fenced.
name: after both NameNodes die, the first to restart becomes active
cluster: ./cluster.yaml
matrix:
  first:
    - { name: the last active one, host: old, fencing: 0 }
    - { name: the other one, host: new, fencing: 2 }
let: { old: active NameNode, new: standby NameNode }
timeline:
  - { fault: kill, process: NameNode, host: new }
  - expect: { role: DFSZKFailoverController, host: new, is: withdrawn }
    within: 3s
  - { fault: kill, process: NameNode, host: old }
  - expect:
      - { znode: /hadoop-ha/hdfs-cluster/ActiveStandbyElectorLock, exists: false }
      - { znode: /hadoop-ha/hdfs-cluster/ActiveBreadCrumb, exists: true }
    within: 4s
  - { wait: 5s }
  - { host: "${{ matrix.first.host }}", run: hdfs --daemon start namenode, as: back }
  - expect: { role: NameNode, host: "${{ matrix.first.host }}", is: active }
    within: 8s
    since: back
  - expect: { event: hadoop-common/fencing, since: back, times: "${{ matrix.first.fencing }}" }
