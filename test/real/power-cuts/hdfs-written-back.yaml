name: a closed HDFS file survives a power failure after the write-back
cluster:
  extends: ../../../clusters/explored/small-hdfs.yaml
  disk: { isolated: true }
timeline:
  - { host: client, run: echo tea | hdfs dfs -put - /order }
  - { wait: 40s }
  - { fault: power-off, host: [m1, m2, m3] }
  - { heal: everything }
  - { host: client, run: hdfs dfs -cat /order 2>/dev/null, expect: tea, within: 1m, every: 5s }
