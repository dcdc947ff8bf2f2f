# After TestStandbyCheckpoints.testCheckpointWhenNoNewTransactionsHappened.
name: a short period gives one checkpoint for new edits, without waiting for the period of checks
cluster: ./manual-failover.yaml
matrix: { period: [0, 2] }
timeline:
  - configure: hdfs-site.xml
    host: n2
    set: { dfs.namenode.checkpoint.period: "${{ matrix.period }}" }
  - fault: restart
    process: NameNode
    host: n2
    without: { warning: check/ignored-property, because: the real standby accepts a period of 0 }
  - { expect: { role: NameNode, host: n2, is: standby }, within: 30s }
  - expect:
      log: NameNode
      host: n2
      contains: has not received any transactions
    within: 20s
  - { host: c1, run: hdfs dfsadmin -rollEdits, as: roll }
  - { wait: 10s }
  - { expect: { event: hdfs-ha/checkpoint, host: n2, since: roll, times: 1 } }
