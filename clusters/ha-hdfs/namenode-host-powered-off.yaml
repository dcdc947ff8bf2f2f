# yaml-language-server: $schema=../../schemas/scenario.json
# The active NameNode's host loses power, so its controller cannot release the lock.
# - The session expires 10 to 12 s after its last ping, which was up to 4 s before. If the host also
#   ran the ZooKeeper leader, the followers first wait for syncLimit (10 s) and elect a new one, and
#   all session timers restart.
# - Then the other controller tries twice to connect: 20 s each without a response, or 3 s each, 1 s
#   apart, if the error is "No route to host".
# - Becoming active takes up to 2 s with one JournalNode down.
# A client with a pending call blocks until TCP gives up after 15 minutes.
name: the standby takes over when the active NameNode's host loses power
cluster:
  extends: ./cluster.yaml
  network: { unreachable: "${{ matrix.case.looks }}" }
  conf: { hdfs-site.xml: { dfs.datanode.synconclose: true } } # else the DataNode there loses bytes
matrix:
  case:
    - { name: silent, looks: silent, zookeeper: without, in: 46s..54s }
    - { name: "silent, and led ZooKeeper", looks: silent, zookeeper: with, in: 59s..66s }
    - { name: neighbour, looks: neighbour, zookeeper: without, in: 13s..21s }
    - { name: "neighbour, and led ZooKeeper", looks: neighbour, zookeeper: with, in: 26s..33s }
workloads:
  writer: { workload: hdfs-ha/append, host: m3, path: /orders.log, every: 500ms }
timeline:
  - use: ./steps/namenode-leads-${{ matrix.case.zookeeper }}-zookeeper.yaml
  - let: { old: active NameNode, new: standby NameNode }
  - { wait: 2s }
  - { fault: power-off, host: old, as: outage }
  - expect: { role: NameNode, host: new, is: active }
    within: ${{ matrix.case.in }}
    since: outage
    shows: [A28, A32]
  - { wait: 10s }
  - heal: outage
  - { wait: 2s }
  - { use: ./steps/daemons-of-a-namenode-host.yaml, with: { host: old } }
  - expect:
      - { role: NameNode, host: new, is: active }
      - { role: NameNode, host: old, is: standby }
    within: 20s
    shows: A24
eventually:
  - { measure: writer.lost, is: 0 }
  - { measure: hdfs-ha.without-active, is: "${{ matrix.case.in }}" }
