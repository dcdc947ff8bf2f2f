# yaml-language-server: $schema=../../schemas/scenario.json
# The configuration on m1 puts nn2 at m2:9001, but it listens on m2:9000. This has no effect until
# nn2 dies. Then the controller on m1 wins the lock, and learns from the breadcrumb that it must
# fence nn2 at m2:9000. Because the addresses differ, it refuses, releases the lock, waits a second,
# and retries. No NameNode is active until the configurations match.
name: failover is blocked when hosts disagree on a NameNode's address
cluster:
  extends: ./cluster.yaml
  hosts:
    m1: { conf: { hdfs-site.xml: { dfs.namenode.rpc-address.hdfs-cluster.nn2: "m2:9001" } } }
timeline:
  - { host: m2, run: hdfs haadmin -failover nn1 nn2 }
  - expect: { role: NameNode, host: m2, is: active }
  - { fault: kill, process: NameNode, host: m2, as: death }
  - expect:
      log: DFSZKFailoverController
      host: m1
      contains: Mismatched address stored in ZK for NameNode at m2/192.168.0.3:9001
    within: 3s
    since: death
  - { expect: { count: active NameNode, is: 0 }, for: 30s }
  - name: the files agree again
    steps:
      - host: m1
        run: |
          scp -q m2:/root/hadoop-3.3.6/etc/hadoop/hdfs-site.xml /root/hadoop-3.3.6/etc/hadoop/
          hdfs --daemon stop zkfc
          hdfs --daemon start zkfc
        as: mended
      - expect: { role: NameNode, host: m1, is: active }
        within: 16s
        since: mended
        note: at once, or when the session of the stopped controller has expired
