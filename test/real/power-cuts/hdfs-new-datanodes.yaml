# Whatever the daemons need for their next start must be synced, and not only written back.
name: HDFS starts again after a power failure right after its first start
cluster:
  extends: ../../../clusters/explored/small-hdfs.yaml
  disk: { isolated: true, write-back: never }
timeline:
  - { fault: power-off, host: [m1, m2, m3] }
  - { heal: everything }
  - { expect: { count: serving DataNode, is: 3 }, within: 1m }
  - { host: client, run: echo tea | hdfs dfs -put - /order, within: 1m, every: 5s }
