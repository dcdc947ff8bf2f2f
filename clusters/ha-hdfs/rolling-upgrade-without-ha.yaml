# yaml-language-server: $schema=../../schemas/scenario.json
# With one NameNode, HDFS is down while it restarts. A writer waits for its only DataNode, if that
# announces an upgrade restart. Until the upgrade is finalized, deleted blocks stay on disk.
name: a rolling upgrade with one NameNode
cluster:
  plugins: [hadoop-common, hdfs-ha]
  hosts:
    m1: { roles: [NameNode] }
    w1: { roles: [DataNode] }
  conf:
    core-site.xml: { fs.defaultFS: hdfs://m1:9000 }
    hdfs-site.xml:
      dfs.replication: 1
      dfs.namenode.name.dir: /root/name
      dfs.datanode.data.dir: /root/data
      dfs.namenode.safemode.extension: 0
      dfs.client.datanode-restart.timeout: 120
      dfs.datanode.restart.replica.expiration: 120
    workers: "w1\n"
timeline:
  - { host: m1, run: hdfs dfs -put /etc/hostname /old }
  - host: m1
    run: hdfs dfsadmin -rollingUpgrade prepare
    exit: 255
    expect: { stderr: { contains: Safe mode should be turned ON } }
  - host: m1
    run: hdfs dfsadmin -safemode enter && hdfs dfsadmin -rollingUpgrade prepare
    expect: { contains: Proceed with rolling upgrade }
  - {
      host: m1,
      run: hdfs --daemon stop namenode; hdfs --daemon start namenode -rollingUpgrade started,
    }
  - expect: [{ cluster: redundant, except: [/] }, { hdfs: /old, live-replicas: 1 }]
    within: 1m
  - { host: m1, run: hdfs dfs -rm /old }
  - {
      host: w1,
      run: "find /root/data -path '*/trash/*' -name 'blk_*' | wc -l",
      expect: "2",
      within: 30s,
    }

  # A client begins a block, and ends its file only after the DataNode's restart.
  - host: m1
    run: |
      data() { head -c 200000 /dev/zero; until test -e /tmp/go; do sleep 1; done; }
      (data | hdfs dfs -put - /big > /tmp/big 2>&1 &)
  - {
      host: w1,
      run: "find /root/data -path '*/rbw/*' -name 'blk_*' | wc -l",
      expect: "2",
      within: 1m,
    }
  - { host: m1, run: "hdfs dfsadmin -getDatanodeInfo w1:9867 | cut -d, -f2-" }
  - { host: m1, run: hdfs dfsadmin -shutdownDatanode w1:9867 upgrade }
  - { expect: { process: DataNode, host: w1, is: gone }, within: 30s }
  - {
      host: m1,
      run: "hdfs dfsadmin -D ipc.client.connect.max.retries=0 -getDatanodeInfo w1:9867",
      exit: 255,
    }
  - { host: w1, run: hdfs --daemon start datanode }
  - { expect: { cluster: redundant, except: [/] }, within: 1m }
  - { host: m1, run: touch /tmp/go }
  - { expect: { hdfs: /big, length: 200000 }, within: 1m }

  - {
      host: m1,
      run: hdfs dfsadmin -rollingUpgrade finalize,
      expect: { contains: Rolling upgrade is finalized },
    }
  - { host: w1, run: "find /root/data -path '*/trash/*' | wc -l", expect: "0", within: 30s }
  - { host: m1, run: "ls /root/name/current | grep fsimage | tr -d 0-9" }
