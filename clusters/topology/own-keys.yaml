# yaml-language-server: $schema=../../schemas/scenario.json
# A small cluster defined by roles, with racks and custom properties. It also runs on the real software.
name: a cluster with racks and custom properties keeps a replica in each rack
cluster:
  hosts:
    nn: { roles: [NameNode] }
    "w[1:2]": { roles: [DataNode], rack: /r1 }
    w3: { roles: [DataNode], rack: /r2 }
  conf:
    core-site.xml: { fs.defaultFS: "hdfs://nn:9000" }
    hdfs-site.xml: { dfs.replication: 2 }
timeline:
  - { host: nn, run: hdfs getconf -confKey fs.defaultFS, expect: "hdfs://nn:9000" }
  - host: nn
    run: hdfs dfsadmin -printTopology | grep Rack
    expect: { lines: ["Rack: /r1", "Rack: /r2"] }
  - host: w1
    run: |
      for number in 1 2 3 4 5 6; do echo $number > file$number; done
      hdfs dfs -put file* /
  - { fault: power-off, host: rack /r1 }
  - { host: w3, run: hdfs dfs -cat '/file*' | wc -l, expect: 6 }
