# yaml-language-server: $schema=../../schemas/scenario.json
# Two data centres have two ZooKeeper servers each. Neither has a majority, so a fifth server at a
# third site decides which one keeps serving.
name: two sites and a tie-breaker survive the loss of either site
cluster:
  hosts:
    "e[1:2]": { roles: [QuorumPeerMain], site: east }
    "w[1:2]": { roles: [QuorumPeerMain], site: west }
    tie: { roles: [QuorumPeerMain], site: cloud }
  network:
    site-latency: 30ms
    site-pairs: { east: { west: 5ms } }
timeline:
  - { host: tie, run: zkCli.sh create /lost none }
  - each: { lost: [site east, site west] }
    steps:
      - { fault: partition, between: [lost, rest], as: cut }
      - expect:
          - { role: QuorumPeerMain, host: lost, is: looking }
          - { count: leader QuorumPeerMain, except: lost, is: 1 }
        within: 1m
        for: 15s # the old leader of a minority needs some seconds to step down
      - { host: tie, run: "zkCli.sh set /lost '${{ lost }}'", within: 30s }
      - { heal: cut }
      - { expect: { cluster: whole }, within: 3m }
eventually: { znode: /lost, is: site west, seen-from: w1 }
