# yaml-language-server: $schema=../../schemas/scenario.json
# A new DataNode joins, and an old one is decommissioned. From then on the cluster needs the new
# one, and no longer needs the old one.
name: a new DataNode replaces a decommissioned one
cluster:
  hosts:
    nn: { roles: [NameNode] }
    "w[1:3]": { roles: [DataNode] }
    w4: {} # it has the software and the files, but no daemon yet
  conf:
    hdfs-site.xml: { dfs.hosts.exclude: /root/excluded }
    /root/excluded: ""
timeline:
  - { host: nn, run: echo hello | hdfs dfs -put - /greeting }
  - { host: nn, run: echo w1 > /root/excluded && hdfs dfsadmin -refreshNodes }
  - { host: w4, run: hdfs --daemon start datanode, note: w1 cannot leave before w4 has its blocks }
  - { expect: { event: hdfs-ha/decommissioned, node: w1 }, within: 2m }
  - { host: nn, run: hdfs fsck /, expect: { contains: "Over-replicated blocks:\t0" } }
  - { fault: stop, process: DataNode, host: w1 }
  - { fault: kill, process: DataNode, host: w4 }
  - { heal: daemons }
  - { expect: { cluster: whole }, within: 1m }
  - expect:
      - { role: DataNode, host: w4, is: serving }
      - { process: DataNode, host: w1, is: gone }
  - { host: w4, run: hdfs dfs -cat /greeting, expect: hello }
