# yaml-language-server: $schema=../../schemas/scenario.json
# How HDFS, YARN and HBase elect a master: all candidates try to create the same ephemeral znode,
# and one succeeds. The others watch it. When the master's session ends, the znode is deleted, and
# the others try again.
name: one candidate becomes master, and another takes over when its session ends
cluster: { extends: ./cluster.yaml, hosts: { c1: {}, c2: {} } }
timeline:
  - host: c1
    run: (echo create -e /master c1; sleep 120) | zkCli.sh -server m1:2181 > c1.txt 2>&1 &
  - expect: { znode: /master, is: c1, owner: { not: "0x0" } }
    within: 3s
  - host: c2
    run: |
      (echo create -e /master c2; echo ls -w /; sleep 50; echo create -e /master c2; sleep 90) |
        zkCli.sh -server m3:2181 > c2.txt 2>&1 &
    note: c2 runs too, loses, watches, and tries again later
  - host: c2
    run: cat c2.txt
    expect: { contains: ["Node already exists: /master", "[master, zookeeper]"] }
    within: 3s
  - { fault: power-off, host: c1, as: outage }
  - host: c2
    run: cat c2.txt
    expect: { contains: "WatchedEvent state:SyncConnected type:NodeChildrenChanged path:/" }
    within: 20s..35s
    since: outage
  - expect: { znode: /master, is: c2 }
    within: 40s
    note: its second attempt
never: { event: zookeeper/elected }
