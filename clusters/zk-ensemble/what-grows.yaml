# yaml-language-server: $schema=../../schemas/scenario.json
# How to find out which data in an ensemble is growing. A leader takes a snapshot when it is
# elected. Comparing two snapshots shows the growth at each level of the tree. A single snapshot
# shows the znodes and sessions at that time, including sessions that zkCli.sh did not close.
name: comparing snapshots shows which part of the tree is growing
cluster: ./cluster.yaml
let: { first: leader QuorumPeerMain }
timeline:
  - host: first
    run: |
      zkCli.sh create /config small
      zkCli.sh create /queue ""
      zkCli.sh create /queue/job-1 a-job-with-some-bytes
      zkCli.sh create /queue/job-2 a-job-with-some-bytes
  - { host: first, run: zkServer.sh stop }
  - expect: { count: leader QuorumPeerMain, is: 1 }
    within: 30s
  - host: leader QuorumPeerMain
    dir: /root/zookeeper-3.8.4/data/version-2
    run: zkSnapshotComparer.sh -l snapshot.0 -r snapshot.100000008 -b 40 -n 5
    expect:
      stdout:
        lines:
          some:
            - "Node  found in both trees. Delta: 47 bytes, 4 descendants"
            - "Node /queue found only in right tree. Descendant size: 42. Descendant count: 2"
          none: Node /config found <any>
  - host: leader QuorumPeerMain
    dir: /root/zookeeper-3.8.4/data/version-2
    run: zkSnapShotToolkit.sh -d snapshot.100000008
    expect:
      stdout:
        matches: '/queue/job-1\n  cZxid = 0x00000100000006\n[^/]*  data = YS1qb2Itd2l0aC1zb21lLWJ5dGVz\n'
  - host: leader QuorumPeerMain
    dir: /root/zookeeper-3.8.4/data/version-2
    run: zkSnapShotToolkit.sh snapshot.100000008 | grep -c ', 30000, 0'
    expect: { stdout: "4" }
    note: one session for each zkCli.sh, until it expires
