# yaml-language-server: $schema=../../schemas/scenario.json
# A server comes back with a new address, as a replaced pod does. The servers with higher IDs must
# connect back to it, and their JVMs cache its old address for 30 s.
name: a server with a new address rejoins when the DNS caches expire
cluster: ./cluster.yaml
timeline:
  - { wait: 35s, note: the look-ups of the start expire }
  - { host: m1, run: zkServer.sh restart }
  - expect: { role: QuorumPeerMain, host: m1, is: follower }
    within: 10s
    note: the others have just looked up m1
  - { fault: replace, host: m1, for: 8s, as: gone }
  - wait: gone
  - { host: m2, run: getent hosts m1, expect: { contains: 192.168.0.5 } }
  - { host: m1, run: zkServer.sh start }
  - { host: m2, run: zkCli.sh create /written meanwhile }
  - expect: { role: QuorumPeerMain, host: m1, is: follower }
    within: 30s..38s
    since: gone
    note: it asks for votes after 13 s, which is too early, and again after 25 s
  - { expect: { znode: /written, is: meanwhile, seen-from: m1 }, within: 1s }
