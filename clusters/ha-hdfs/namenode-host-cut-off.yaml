# yaml-language-server: $schema=../../schemas/scenario.json
# The active NameNode's host is partitioned, and later reconnects. The others take over as
# after a power loss: in 46 to 54 s, or in 59 to 66 s if the host also ran the ZooKeeper
# leader. On the isolated host, the NameNode stays active. When the network is back, its
# controller finds the lock taken and tells it to step down. It cannot close its segment,
# because the JournalNodes have promised a later epoch, and exits. A controller that learned of
# its expired session during the partition has exited, and must be restarted (see
# controller-gives-up). A client with a pending call blocks throughout, because
# ipc.client.rpc-timeout.ms is 0.
name: the active NameNode's host is partitioned and later reconnects
cluster: ./cluster.yaml
matrix:
  zookeeper:
    - { name: elsewhere, leads: without, in: 46s..54s }
    - { name: led there, leads: with, in: 59s..66s }
workloads:
  writer: { workload: hdfs-ha/append, host: m3, path: /orders.log, every: 1s }
timeline:
  - use: ./steps/namenode-leads-${{ matrix.zookeeper.leads }}-zookeeper.yaml
  - let: { old: active NameNode, new: standby NameNode }
  - { wait: 2s }
  - { fault: partition, between: [old, rest], for: 80s, as: cut }
  - expect: { role: NameNode, host: new, is: active }
    within: ${{ matrix.zookeeper.in }}
    since: cut
    shows: A32
  - expect: { count: active NameNode, is: 2 }
    note: both believe; one of them can write
  - name: nobody takes an edit of the old one
    never: { event: journalnode/edit-accepted, from: old }
    steps:
      - wait: cut
      - { host: old, run: hdfs --daemon start zkfc, exit: any } # nearly always it runs already
      - expect: { process: NameNode, host: old, is: gone }
        within: 1m # when TCP tries again to send what it could not
      - { host: old, run: hdfs --daemon start namenode }
      - expect: { role: NameNode, host: old, is: standby }
        within: 20s
        shows: A24
      - wait: 15s
eventually:
  - { measure: writer.lost, is: 0 }
  - { measure: writer.longest-gap, is: at most 2m } # the cut, and TCP takes up to a half more to try again
