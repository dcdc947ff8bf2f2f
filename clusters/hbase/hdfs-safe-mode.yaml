# yaml-language-server: $schema=../../schemas/scenario.json
# HDFS is in safe mode, so files cannot be created or renamed. A master that takes over waits until safe mode ends.
name: a new HBase master waits for HDFS to leave safe mode
cluster: ./cluster.yaml
timeline:
  - { host: m1, run: hdfs dfsadmin -safemode enter }
  - { fault: kill, process: HMaster, host: m1 }
  - { wait: 25s }
  - { expect: { role: HMaster, host: m2, is: initializing } }
  - host: m2
    run: grep -c "Waiting for dfs to exit safe mode" /root/hbase-2.5.13/logs/hbase-root-master-m2.log
    expect: "3"
  - { host: m1, run: hdfs dfsadmin -safemode leave }
  - { expect: { role: HMaster, host: m2, is: active }, within: 25s }
