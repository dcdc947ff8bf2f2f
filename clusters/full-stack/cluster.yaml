# yaml-language-server: $schema=../../schemas/cluster.json
# Five hosts with ZooKeeper, HDFS, YARN and HBase, all highly available. The files in `conf/` are
# real configuration files: replace them with your own, and list your hosts below.
name: full-stack
plugins: [zookeeper, journalnode, hdfs-ha, yarn-ha, hbase]
hosts:
  m1: { roles: HMaster } # all other roles follow from the files
  m2: { roles: HMaster } # all other roles follow from the files
  m3: {}
  m4: {}
  m5: {}
  c1: {} # a client, which keeps its power
conf: ./conf
network: { unreachable: neighbour } # one subnet: a host without power is reported after 3 s
without:
  - { warning: hadoop-common/fencing-does-nothing, because: the JournalNodes fence an old NameNode }
