# yaml-language-server: $schema=../../schemas/scenario.json
# All three servers lose power at once. Every acknowledged write was on the disks of a
# quorum, so every quorum that comes back has it. Writes that were not acknowledged may be
# lost.
name: acknowledged writes survive a power failure on all servers
cluster: ./cluster.yaml
timeline:
  - host: m1
    run: |
      for i in $(seq 50); do echo create /order-$i $i; done | zkCli.sh > created.txt 2>&1
      grep -c Created created.txt
    expect: "50"
  - { fault: power-off, host: all, for: 5s, as: outage }
  - wait: outage
  - expect: { count: QuorumPeerMain, is: 0 }
  - { host: [m3, m1], run: zkServer.sh start, note: two are a quorum; m2 may sleep on }
  - expect: { count: leader QuorumPeerMain, is: 1 }
    within: 5s
  - host: m1
    run: zkCli.sh ls -R / | grep -c /order-
    expect: "50"
  - { host: m2, run: zkServer.sh start }
  - expect:
      - { znode: /order-1, is: 1, seen-from: m2 }
      - { znode: /order-50, is: 50, seen-from: m2 }
    within: 5s
