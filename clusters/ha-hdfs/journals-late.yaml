# yaml-language-server: $schema=../../schemas/scenario.json
# start-dfs.sh starts the NameNodes before the JournalNodes. A starting NameNode retries a refused
# call ten times, a second apart, so the JournalNodes can be that late. After that it starts as a
# standby with an old image. To become active it needs the JournalNodes, so it exits after ten more
# attempts; then the other NameNode does the same. Raising ipc.client.connect.max.retries allows
# more time.
name: NameNodes wait only ten seconds for late JournalNodes
cluster: ./cluster.yaml
start: formatted
matrix:
  late:
    - { name: in time, wait: 1s, left: 2, active: 1 }
    - { name: too late, wait: 40s, left: 0, active: 0 }
timeline:
  - { host: all, run: zkServer.sh start }
  - { host: [m1, m2], run: hdfs --daemon start namenode }
  - { host: [m1, m2], run: hdfs --daemon start zkfc }
  - { wait: "${{ matrix.late.wait }}" }
  - { host: all, run: hdfs --daemon start journalnode, at once: true }
  - { wait: 15s }
  - expect:
      - { count: NameNode, is: "${{ matrix.late.left }}" }
      - { count: active NameNode, is: "${{ matrix.late.active }}" }
      - log: NameNode
        host: m1
        contains: "m3/192.168.0.4:8485. Already tried 0 time(s); retry policy is RetryUpToMaximumCountWithFixedSleep(maxRetries=10, sleepTime=1000 MILLISECONDS)"
    shows: A17
