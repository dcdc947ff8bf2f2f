# yaml-language-server: $schema=../../schemas/scenario.json
# A NameNode stays in safe mode after startup until the DataNodes have reported its blocks. Replicas
# on a decommissioning node count too.
name: the NameNode leaves safe mode even if all replicas are on a decommissioning node
cluster:
  extends: ../explored/small-hdfs.yaml
  conf:
    hdfs-site.xml: { dfs.hosts.exclude: /root/exclude, dfs.replication: 1 }
    /root/exclude: |
      #
timeline:
  - { host: m3, run: hdfs dfs -put /etc/hosts /etc/hostname / }
  - { host: m1, run: hdfs --daemon stop namenode }
  - { host: m1, run: echo m3 > /root/exclude; hdfs --daemon start namenode }
  - { host: m1, run: hdfs dfsadmin -safemode get, expect: Safe mode is OFF, within: 1m }
