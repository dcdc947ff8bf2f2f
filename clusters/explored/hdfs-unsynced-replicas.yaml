# yaml-language-server: $schema=../../schemas/scenario.json
# Closing a file only requires that the DataNodes have it in memory. The kernel flushes it within
# half a minute. If all its DataNodes lose power before then, no complete replica survives.
name: a closed file is lost when all its DataNodes lose power
matrix: { synconclose: [false, true] }
cluster:
  extends: ./small-hdfs.yaml
  conf: { hdfs-site.xml: { dfs.datanode.synconclose: "${{ matrix.synconclose }}" } }
timeline:
  - { host: client, run: echo tea | hdfs dfs -put - /order }
  - { fault: power-off, host: [m1, m2, m3] }
  - { heal: everything }
  - { host: client, run: hdfs dfs -cat /order, expect: tea, within: 1m, every: 10s, as: read }
fails: { by: read, when: { synconclose: false } }
