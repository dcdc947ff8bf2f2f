# yaml-language-server: $schema=../../schemas/scenario.json
# The active NameNode allocates a block, journals the allocation, and dies before it replies. The client retries
# on the other NameNode, which knows the block but not its DataNodes, because locations are not journaled.
# The reply would follow within milliseconds, so two JournalNodes are paused to hold it back.
name: the active NameNode dies after allocating a block but before replying
cluster:
  extends: ./cluster.yaml
  # The real NameNode then sends the three edits of an allocation in one batch.
  conf: { hdfs-site.xml: { dfs.namenode.edits.asynclogging: false } }
timeline:
  - let: { old: active NameNode, new: standby NameNode }
  - parallel:
      - { host: m3, run: (sleep 10; echo tea) | hdfs dfs -put - /orders }
      - steps:
          - { wait: { event: journalnode/edit-accepted, host: m3 }, within: 10s } # the file
          - { wait: 1s }
          - { fault: pause, process: JournalNode, host: old }
          - { fault: pause, process: JournalNode, host: new, as: paused }
          - { wait: { event: journalnode/edit-accepted, host: m3 }, within: 10s } # its block
          - { fault: kill, process: NameNode, host: old }
          - { heal: paused }
  - { host: m3, run: hdfs dfs -cat /orders, expect: tea }
  - host: new
    run: grep 'caught retry for allocation' /root/hadoop-3.3.6/logs/*namenode*.log
    expect: { output: { contains: _COPYING_ } }
