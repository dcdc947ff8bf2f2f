# yaml-language-server: $schema=../../schemas/scenario.json
# HDFS has two znodes in ZooKeeper: the lock, which is deleted with its owner's session, and the
# breadcrumb, which stays. Both contain the same 29 bytes of protobuf: the nameservice, ID, host and
# ports of the active NameNode. The edits are on the JournalNodes, so nothing grows here. Each
# failover creates a new lock, and increments the version of the breadcrumb.
name: HDFS stores only a lock and a breadcrumb in ZooKeeper
cluster: ./cluster.yaml
let: { old: active NameNode, new: standby NameNode, dir: /hadoop-ha/hdfs-cluster }
timeline:
  - host: m3
    run: zkCli.sh get -s ${{ dir }}/ActiveBreadCrumb
    expect:
      output: |
        ...
        dataVersion = 0
        aclVersion = 0
        ephemeralOwner = 0x0
        dataLength = 29
        numChildren = 0
  - host: m3
    run: zkCli.sh get -s ${{ dir }}/ActiveStandbyElectorLock
    shows: B24
    expect:
      output: |
        ...
        dataVersion = 0
        aclVersion = 0
        ephemeralOwner = 0x<hex>
        dataLength = 29
        numChildren = 0
  - host: m3
    run: zkCli.sh ls -R /hadoop-ha
    expect:
      lines:
        some:
          - /hadoop-ha/hdfs-cluster/ActiveBreadCrumb
          - /hadoop-ha/hdfs-cluster/ActiveStandbyElectorLock

  - name: much is written to HDFS
    each: { month: [january, february, march] }
    steps:
      - { host: m3, run: "hdfs dfs -mkdir -p /year/${{ month }}" }
    never: { event: zookeeper/proposed }
  - expect: { znode: "${{ dir }}", children: [ActiveBreadCrumb, ActiveStandbyElectorLock] }
    shows: [B33, B44]

  - name: and one takeover
    fault: kill
    process: NameNode
    host: old
  - expect:
      - { role: NameNode, host: new, is: active }
      - {
          znode: "${{ dir }}/ActiveBreadCrumb",
          is: { contains: "${{ new.id }}" },
          dataVersion: 1,
          owner: "0x0",
        }
      - {
          znode: "${{ dir }}/ActiveStandbyElectorLock",
          is: { contains: "${{ new.id }}" },
          dataVersion: 0,
        }
    within: 6s
