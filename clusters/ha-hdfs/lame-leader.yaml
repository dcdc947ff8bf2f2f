# yaml-language-server: $schema=../../schemas/scenario.json
# ZooKeeper loses its quorum, but its leader continues for a tick or two. In that time a
# controller can still reach it and find its lock, but cannot write its breadcrumb. It gives up
# its session, and tries three times to open a new one (10 s each, with 5 s between). After 45 s
# without a quorum it exits. The NameNode continues without a controller, until the other side
# takes over.
name: a long ZooKeeper outage can make a ZKFC exit
cluster: ./cluster.yaml
seed: 2 # where it does
uptime: 0s # likewise
let: { lead: active NameNode }
timeline:
  - { host: m3, run: hdfs dfs -mkdir /before }
  - { fault: kill, process: each follower QuorumPeerMain, as: outage }
  - { wait: 60s }
  - { expect: { role: NameNode, host: lead, is: active } }
  - { host: m3, run: hdfs dfs -mkdir /meanwhile }
  - { host: all, run: zkServer.sh start, exit: [0, 1] }
  - expect:
      - { count: active NameNode, is: 1 }
      - { count: standby NameNode, is: 1 }
    within: 30s
    for: 30s # the other side takes over only once the old session has expired
  - { host: m3, run: hdfs dfs -ls -C /, expect: "/before\n/meanwhile" }
# It depends on the seed whether the controller reaches the old leader in time.
sometimes: { event: process/exited, program: DFSZKFailoverController }
