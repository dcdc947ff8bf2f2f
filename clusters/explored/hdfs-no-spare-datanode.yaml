# yaml-language-server: $schema=../../schemas/scenario.json
# Appending to a file with three replicas requires three DataNodes. When one fails, the client asks
# for a replacement, and fails if the cluster has only three. With `best-effort`, it continues.
name: an append fails without a spare DataNode
matrix: { best-effort: [false, true] }
cluster:
  extends: ./small-hdfs.yaml
  conf:
    hdfs-site.xml:
      dfs.client.block.write.replace-datanode-on-failure.best-effort: ${{ matrix.best-effort }}
timeline:
  - { host: client, run: echo tea | hdfs dfs -put - /orders }
  - { fault: kill, process: DataNode, host: m3 }
  - { host: client, run: echo milk | hdfs dfs -appendToFile - /orders, as: append }
fails: { by: append, when: { best-effort: false } }
