# yaml-language-server: $schema=../../schemas/scenario.json
# The rack has a third of the workers, a ZooKeeper server, a JournalNode, a ResourceManager and an
# HBase master. When power returns, systemd starts them all without operator action.
name: files and rows survive a power failure in one rack
cluster: ./cluster.yaml
start: ready
timeline:
  - host: edge1
    run: |
      echo tea | hdfs dfs -put - /tmp/order
      echo "create 'orders', 'item', SPLITS => ['g', 'n', 't']" | hbase shell -n
      echo "put 'orders', 'anna', 'item:name', 'tea'" | hbase shell -n
  - { fault: power-off, host: rack /rack3, as: cut }
  - { wait: 1m }
  - { expect: { cluster: led }, for: 10s }
  - { host: edge1, run: hdfs dfs -cat /tmp/order, expect: tea }
  - { expect: { regions: orders, open: 4 }, within: 5m, for: 10s }
  - { heal: cut }
  - { expect: { cluster: whole }, within: 5m }
eventually:
  - { hdfs: /tmp/order, contains: tea }
  - { row: anna, table: orders, column: "item:name", is: tea }
