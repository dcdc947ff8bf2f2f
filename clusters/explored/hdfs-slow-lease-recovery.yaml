# yaml-language-server: $schema=../../schemas/scenario.json
# To close a dead writer's file, one DataNode contacts all others that hold its last block. The
# NameNode omits an unresponsive one only if two others remain. With two replicas, the DataNode
# makes 45 connection attempts over 15 minutes. HBase waits that long for a dead RegionServer's log.
name: lease recovery waits for an unresponsive DataNode
matrix: { retries: [45, 1] }
cluster:
  extends: ./small-hdfs.yaml
  conf:
    core-site.xml: { ipc.client.connect.max.retries.on.timeouts: "${{ matrix.retries }}" }
timeline:
  - { host: m2, run: echo tea | hdfs dfs -D dfs.replication=2 -put - /orders }
  - { host: m2, run: (echo milk; sleep 1000) | hdfs dfs -appendToFile - /orders & }
  - { wait: 15s }
  - { fault: partition, between: [m2, rest] }
  - { wait: 40s }
  - host: client
    run: hdfs debug recoverLease -path /orders -retries 15
    expect: { stdout: { contains: recoverLease SUCCEEDED } }
    as: recovery
fails: { by: recovery, when: { retries: 45 } }
