# yaml-language-server: $schema=../../schemas/scenario.json
# Three racks, each with a ZooKeeper server, a JournalNode and two DataNodes. One of them loses
# power. HDFS keeps a replica of each block in another rack only if it knows the rack topology.
name: rack awareness keeps all blocks available when a rack loses power
cluster:
  extends: ./cluster.yaml
  network: { unreachable: neighbour }
  hosts: { d1: {}, d2: {}, d3: {} }
  conf:
    workers: |
      m1
      m2
      m3
      d1
      d2
      d3
    /root/racks.sh: |
      #!/bin/bash
      # The NameNode asks for the racks of addresses, and expects one word for each.
      for address in "$@"; do
        case $(getent hosts $address) in
          *1) echo /rack1 ;;
          *2) echo /rack2 ;;
          *3) echo /rack3 ;;
        esac
      done
    core-site.xml:
      net.topology.script.file.name: /root/racks.sh
    hdfs-site.xml:
      dfs.replication: 2
      dfs.namenode.heartbeat.recheck-interval: 15000 # a DataNode is dead after a minute
start: running
timeline:
  - host: m1
    run: |
      for number in {1..12}; do echo $number > file$number; done
      hdfs dfs -put file* /
      hdfs fsck / -files -blocks -racks
    expect: { stdout: { contains: ["Number of racks:\t\t3", "Mis-replicated blocks:\t\t0"] } }
  - { fault: power-off, host: [m1, d1], note: "the first rack, with the active NameNode" }
  - host: m3
    run: hdfs dfsadmin -report
    expect: { stdout: { contains: Dead datanodes (2) } }
    within: 4m
  - { wait: 30s, note: the NameNode counts the lost replicas only at its next check }
  - host: m3
    run: hdfs dfsadmin -report
    expect:
      stdout:
        contains: [Dead datanodes (2), "Missing blocks: 0", "Under replicated blocks: 0"]
    within: 4m
    note: the other racks have two replicas of each block again
