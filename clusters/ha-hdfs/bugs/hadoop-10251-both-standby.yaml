# yaml-language-server: $schema=../../../schemas/scenario.json
# HADOOP-10251, fixed in 2.5.0: both NameNodes were healthy standbys until an operator noticed.
# - The standby's host had a bad network. The active NameNode was restarted, and the other
#   controller won the lock and asked it to step down. The request was delayed, and that
#   controller's session expired.
# - The restarted NameNode became active again. Then the old request arrived, and it stepped down.
#   Its controller still held the lock and did not notice.
# - Fix: a controller compares the state of its NameNode with the expected state at each health
#   check, and leaves the election on the second mismatch.
name: a delayed step-down request does not leave both NameNodes in standby
cluster: ../cluster.yaml
matrix: { behaviour: [fixed, old] }
let: { old: active NameNode, new: standby NameNode }
timeline:
  - { fault: hdfs-ha/behaviour, of: HADOOP-10251, is: "${{ matrix.behaviour }}" }
  - { fault: partition, between: [old, new], ports: [9000] }
  - { fault: kill, process: NameNode, host: old }
  - wait: { event: hadoop-common/lock-won, host: new }
    within: 4s
  - { wait: 500ms } # it has read the breadcrumb, and tries to connect
  - { fault: partition, between: [new, rest], as: cut }
  - { host: old, run: hdfs --daemon start namenode }
  - expect: { role: NameNode, host: old, is: active }
    within: 8s..30s
    since: cut
    note: the session of the other has expired, later by an election if its host led ZooKeeper
  - { heal: all }
  - expect: { role: NameNode, host: old, is: standby }
    within: 10s
    as: late-request
    note: the connect of before is retransmitted, and the request goes out
  - expect: { count: active NameNode, is: 1 }
    within: 1s..8s
    since: late-request
    as: takeover
fails: { by: takeover, when: { behaviour: old } }
