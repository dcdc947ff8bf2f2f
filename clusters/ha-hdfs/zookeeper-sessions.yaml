# yaml-language-server: $schema=../../schemas/scenario.json
# How ZooKeeper failures affect HDFS.
# - One server or the leader is lost: the controllers' sessions move to another server. Neither
#   NameNode changes state.
# - A majority is lost: no session expires, and a new leader gives each session its 10 s again.
# - The active controller's session expires: its lock is deleted, and the other side takes over. The
#   old NameNode steps down when asked. Nothing is fenced.
name: ZooKeeper server failures do not trigger a failover, but session expiry does
cluster: ./cluster.yaml
let: { lead: active NameNode, other: standby NameNode, first: leader QuorumPeerMain }
timeline:
  - name: the leader of ZooKeeper is killed
    fault: kill
    process: QuorumPeerMain
    host: first
    as: beheaded
  - expect: { count: leader QuorumPeerMain, is: 1 }
    within: 5s
    since: beheaded
  - { expect: { role: NameNode, host: lead, is: active }, for: 30s }

  - { let: { second: leader QuorumPeerMain } }
  - name: its successor too, and the quorum with it
    fault: kill
    process: QuorumPeerMain
    host: second
    as: outage
  - { expect: { role: NameNode, host: lead, is: active }, for: 60s }
  - { host: m3, run: hdfs dfs -mkdir /without-quorum, shows: B32 }
  - { host: [first, second], run: zkServer.sh start }
  - { expect: { count: follower QuorumPeerMain, is: 2 }, within: 10s }
  - { expect: { role: NameNode, host: lead, is: active }, for: 20s }
  - expect:
      - { event: zookeeper/session-expired, since: beheaded, times: 0 }
      - { event: hdfs-ha/became-standby, since: beheaded, times: 0 }
    note: the controllers still have their first sessions

  - name: the session of the active side is lost
    host: m3
    run: zkCli.sh get -s /hadoop-ha/hdfs-cluster/ActiveStandbyElectorLock
    expect:
      output: |
        ...
        ephemeralOwner = <hex as session>
        ...
  - { fault: expire-session, session: "${{ session }}", as: lost }
  - expect:
      - { role: NameNode, host: other, is: active }
      - { role: NameNode, host: lead, is: standby }
    within: 3s
    since: lost
  - expect: { event: hadoop-common/fencing, method: { not: graceful }, since: lost, times: 0 }
  - host: m3
    run: hdfs dfs -ls /
    expect: { output: { contains: /without-quorum } }
