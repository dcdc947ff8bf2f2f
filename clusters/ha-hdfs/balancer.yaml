# yaml-language-server: $schema=../../schemas/scenario.json
# Three DataNodes are more than half full, and a fourth joins. HDFS writes new blocks to it, but
# does not move existing blocks until the balancer runs. The balancer copies a block before the
# NameNode deletes the excess replica, so it is safe for a DataNode to die partway through.
name: the balancer fills a new DataNode even though another DataNode dies
cluster:
  extends: ./cluster.yaml
  hosts: { m4: { ip: 192.168.0.5 } }
  disk: { capacity: 200MB }
  conf:
    workers: |
      m1
      m2
      m3
    hdfs-site.xml:
      dfs.replication: 2
      # Small disks, small blocks and a slow balancer: each DataNode has 400 kB for HDFS.
      dfs.datanode.du.reserved: 199600000
      dfs.blocksize: 16k
      dfs.namenode.fs-limits.min-block-size: 16384
      dfs.balancer.getBlocks.min-block-size: 1024
      dfs.datanode.balance.bandwidthPerSec: 10240
      dfs.namenode.heartbeat.recheck-interval: 5000 # a DataNode is dead after 40 s
start: running
timeline:
  - host: [m1, m2, m3]
    run: seq 1 20000 | hdfs dfs -put - /numbers-of-$HOSTNAME
  - { host: m4, run: hdfs --daemon start datanode }
  - host: m1
    run: |
      # After a failover, only new block reports count.
      for host in m1 m2 m3; do hdfs dfsadmin -triggerBlockReport $host:9867; done
      hdfs --daemon start balancer -threshold 5
  - { fault: kill, process: DataNode, host: m2, note: the balancer is copying blocks from it }
  - wait: 3m
  - host: m1
    run: |
      grep balanced hadoop-3.3.6/logs/hadoop-root-balancer-m1.out
      hdfs dfsadmin -report
      hdfs fsck /
    expect:
      stdout:
        contains:
          - The cluster is balanced. Exiting...
          - Live datanodes (3)
          - "Under-replicated blocks:\t0"
          - is HEALTHY
    note: m4 has as many blocks as the others, and each block has two replicas
