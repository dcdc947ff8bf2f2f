# yaml-language-server: $schema=../../schemas/scenario.json
# ZooKeeper is formatted while the controllers are running, despite the command's warning.
# This deletes the lock, the breadcrumb and their parent. The controllers try to create the
# lock again. A slow one finds the new parent and continues; a fast one finds no parent and
# exits. Without the breadcrumb, the next controller fences nothing and makes its NameNode
# active alongside the old one. The JournalNodes reject the old NameNode's next edit, and it
# exits.
name: running formatZK while the ZKFCs are up leaves two active NameNodes
cluster: ./cluster.yaml
let: { old: active NameNode, new: standby NameNode }
without: { warning: check/known-bug, because: this is about what follows a format that returns }
timeline:
  - name: the command refuses, as often as it can
    host: new
    run: hdfs zkfc -formatZK
    exit: 1
    expect:
      output: |
        zkfc is running as process <pid>.  Stop it first and ensure /tmp/hadoop-root-zkfc.pid file is empty before retry.
  - { host: new, run: hdfs --daemon stop zkfc }
  - { host: new, run: hdfs zkfc -formatZK -nonInteractive, exit: 2 }
  - { terminal: operator, host: new, run: hdfs zkfc -formatZK }
  - { terminal: operator, type: maybe, expect: { contains: "Invalid input: maybe" } }
  - { terminal: operator, type: n }
  - { terminal: operator, run: echo $?, expect: "2" }

  - name: the slow controller
    fault: pause
    process: DFSZKFailoverController
    host: old
    for: 2s
  - { host: new, run: hdfs zkfc -formatZK -force }
  - expect:
      - { role: DFSZKFailoverController, host: old, is: active }
      - { znode: /hadoop-ha/hdfs-cluster, children: [ActiveBreadCrumb, ActiveStandbyElectorLock] }
    within: 5s

  - name: the quick one
    host: new
    run: hdfs zkfc -formatZK -force
    expect:
      stderr:
        contains:
          - Recursively deleting /hadoop-ha/hdfs-cluster from ZK...
          - Successfully created /hadoop-ha/hdfs-cluster in ZK.
  - expect:
      - { process: DFSZKFailoverController, host: old, is: gone }
      - { role: NameNode, host: old, is: active }
      - { znode: /hadoop-ha/hdfs-cluster, children: [] }
    within: 1s
  - { host: new, run: hdfs --daemon start zkfc }
  - { expect: { count: active NameNode, is: 2 }, within: 5s }

  - name: the journals take sides
    host: m3
    run: hdfs dfs -mkdir hdfs://${{ old.host }}:9000/by-the-old-one
    exit: 1
  - { expect: { log: NameNode, host: old, contains: is less than the last promised epoch } }
  - { host: m3, run: hdfs dfs -mkdir /by-the-new-one, shows: A32 }
  - { host: m3, run: hdfs dfs -ls -C /, expect: /by-the-new-one }
