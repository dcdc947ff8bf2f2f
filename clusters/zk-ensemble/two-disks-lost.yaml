# yaml-language-server: $schema=../../schemas/scenario.json
# Two of three servers lose their disks. Two empty servers would be a quorum and elect one of them,
# and all data would be lost. With db.autocreate=false, a server with an empty disk votes only after
# zkServer-initialize.sh. There is no leader until an operator runs it on one of them, while the
# third server is available.
name: servers that lost their disks do not vote until they are initialized
cluster:
  extends: ./cluster.yaml
  conf: { zoo.cfg: { db.autocreate: false } }
start: configured
timeline:
  - { host: m1, run: zkServer-initialize.sh --myid=1 }
  - { host: m2, run: zkServer-initialize.sh --myid=2 }
  - { host: m3, run: zkServer-initialize.sh --myid=3 }
  - { host: [m1, m2, m3], run: zkServer.sh start }
  - expect: { count: leader QuorumPeerMain, is: 1 }
    within: 10s
  - { host: m1, run: zkCli.sh create /precious 1 }
  - { host: [m1, m2, m3], run: zkServer.sh stop }
  - { host: [m1, m2], run: rm -r /root/zookeeper-3.8.4/data/version-2 }
  - { host: [m1, m2, m3], run: zkServer.sh start }
  - expect: { count: leader QuorumPeerMain, is: 0 }
    for: 30s
    note: two have nothing to vote with, and one is no majority
  - host: m1
    run: |
      zkServer.sh stop
      zkServer-initialize.sh --force --myid=1
      zkServer.sh start
  - expect:
      - { role: QuorumPeerMain, host: m3, is: leader }
      - { znode: /precious, is: 1, seen-from: m1 }
      - { znode: /precious, is: 1, seen-from: m2 }
    within: 60s
