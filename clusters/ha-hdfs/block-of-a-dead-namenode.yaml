# yaml-language-server: $schema=../../schemas/scenario.json
# The active NameNode allocates a block, journals the allocation, and dies before it replies. The client retries
# on the other NameNode, which knows the block but not its DataNodes, because locations are not journaled.
name: the active NameNode dies after allocating a block but before replying
cluster: ./cluster.yaml
timeline:
  - let: { old: active NameNode, new: standby NameNode }
  - parallel:
      - { host: m3, run: echo tea | hdfs dfs -put - /orders }
      - steps:
          - { wait: { event: journalnode/edit-accepted, host: m3 }, within: 10s } # the file
          - { wait: { event: journalnode/edit-accepted, host: m3 }, within: 10s } # its block
          - { fault: kill, process: NameNode, host: old }
  - { host: m3, run: hdfs dfs -cat /orders, expect: tea }
  - host: new
    run: grep 'caught retry for allocation' /root/hadoop-3.3.6/logs/*namenode*.log
    expect: { output: { contains: _COPYING_ } }
