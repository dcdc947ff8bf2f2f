# yaml-language-server: $schema=../../schemas/scenario.json
# An edit has reached one other JournalNode when the active NameNode's host is
# partitioned. Two of three have it, so it must survive. The session expires after 6
# to 12 s, two connection attempts take 20 s each, and the new writer's epoch fences
# the old one. When the network is back, the old NameNode's next write is rejected,
# and it exits. A client with a pending call gets an error after
# ipc.client.rpc-timeout.ms.
name: the active NameNode is partitioned just as an edit reaches the first remote JournalNode
cluster:
  extends: ./cluster.yaml
  conf: { core-site.xml: { ipc.client.rpc-timeout.ms: 10000 } }
params:
  cut: { type: duration, default: 90s }
workloads: # beside the timeline, from its first step to its last
  writer: { workload: hdfs-ha/append, host: m3, path: /orders.log, every: 500ms }
  names: { workload: hdfs-ha/names, host: m3, path: /names, every: 500ms }
timeline:
  - use: ./steps/namenode-leads-without-zookeeper.yaml
  - let: { old: active NameNode, new: standby NameNode }
  - parallel: # every `wait` in here is armed before anything runs
      - steps:
          - wait: { event: journalnode/edit-accepted, host: new }
            within: 10s
          - fault: partition # at that very instant
            between: [old, rest]
            for: ${{ params.cut }}
            as: cut
      - { host: m3, run: hdfs dfs -touchz /just-then, shows: B35 }

  - expect: { role: NameNode, host: new, is: active }
    within: 46s..54s # expiry 10 to 12 s after the last ping, then two fencing time-outs of 20 s
    since: cut
    shows: [A29, A30]
  - name: from here on, nobody takes an edit of the old one
    never: { event: journalnode/edit-accepted, from: old }
    steps:
      - wait: cut # until the fault has ended by itself
      - expect: { process: NameNode, host: old, is: gone }
        within: 20s
      - { host: old, run: hdfs --daemon start namenode }
      - expect: { role: NameNode, host: old, is: standby }
        within: 20s
      - wait: 10s
eventually:
  - { measure: writer.lost, is: 0 }
  - { measure: names.lost, is: 0 }
  # 10 s for an answer, twice 20 s to connect, and pauses of up to 1.5, 3, 6 and 12 s.
  - { measure: names.longest-gap, is: at most 75s }
  # Each block is on three DataNodes, so a writer also waits for the one that is cut off.
  - { measure: writer.longest-gap, is: at most 105s }
  - { measure: writer.p99, is: at most 500ms, outside: cut }
