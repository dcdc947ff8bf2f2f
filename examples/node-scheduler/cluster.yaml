name: node-scheduler
plugins: [zookeeper, node]
programs:
  Scheduler:
    script: ./scheduler.js
    env: { ZOOKEEPER: "z1:2181,z2:2181,z3:2181", PORT: 8080 }
    http: 8080
    states:
      following: is a follower
      leading: is the leader
    exclusive:
      leading: runs job <int> # never two leaders
hosts:
  z1: { roles: QuorumPeerMain }
  z2: { roles: QuorumPeerMain }
  z3: { roles: QuorumPeerMain }
  m1: { roles: Scheduler }
  m2: { roles: Scheduler }
