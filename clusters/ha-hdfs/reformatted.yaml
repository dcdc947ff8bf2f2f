# yaml-language-server: $schema=../../schemas/scenario.json
# The lab is repeated from the start, but only the NameNode directories are removed. Formatting prompts,
# because the JournalNodes are not empty, and then fails anyway: JournalNodes that hold data can only be
# formatted with `-force`. This creates a new cluster ID. The DataNodes still have the old ID, so they
# refuse to serve, and exit. They join the new cluster once their directories are removed too.
name: DataNodes refuse to join a reformatted cluster
cluster: ./cluster.yaml
timeline:
  - { host: m1, run: stop-dfs.sh }
  - { host: [m1, m2], run: rm -rf /root/hdfs/namenode }
  - { host: all, run: hdfs --daemon start journalnode }
  - { host: m1, run: hdfs namenode -format -nonInteractive, exit: 1 }
  - { terminal: operator, host: m1, run: hdfs namenode -format }
  - { terminal: operator, type: "Y" }
  - { terminal: operator, run: echo $?, expect: "1" }
  - { host: m1, run: hdfs namenode -format -force }
  - { host: m1, run: hdfs --daemon start namenode }
  - { host: m2, run: hdfs namenode -bootstrapStandby }
  - { host: m2, run: hdfs --daemon start namenode }
  - { host: [m1, m2], run: hdfs --daemon start zkfc }
  - { host: all, run: hdfs --daemon start datanode, as: start }
  - expect: { count: DataNode, is: 0 }
    within: 15s
    since: start
  - expect:
      - {
          log: DataNode,
          host: m3,
          contains: "Incompatible clusterIDs in /root/hdfs/datanode: namenode clusterID = CID-",
        }
      - { count: active NameNode, is: 1 }

  - name: the cure, where nothing on the disks is wanted
    host: all
    run: rm -rf /root/hdfs/datanode
  - { host: all, run: hdfs --daemon start datanode }
  - { expect: { role: DataNode, host: all, is: serving }, within: 10s }
