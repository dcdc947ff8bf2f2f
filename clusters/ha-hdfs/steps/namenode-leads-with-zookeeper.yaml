# yaml-language-server: $schema=../../../schemas/steps.json
# Activates the NameNode on the host that runs the ZooKeeper leader. If the leader is on m3, which
# has no NameNode, the leader is moved. ZooKeeper server N and NameNode nnN share a host.
name: the active NameNode moves to the host that leads ZooKeeper
steps:
  - { host: m3, run: zkServer.sh restart }
  - expect:
      count: leader QuorumPeerMain
      is: 1
      without: { warning: check/held-before-fault, because: m3 may have been a follower }
    within: 10s
  - let: { lead: leader QuorumPeerMain }
  - { host: lead, run: "hdfs haadmin -failover nn1 nn${{ lead.id }}" }
  - expect: { role: NameNode, host: lead, is: active }
  - expect:
      role: QuorumPeerMain
      host: m3
      is: follower
      without: { warning: check/held-before-fault, because: it waits for the restart above }
    within: 10s
