# yaml-language-server: $schema=../../schemas/scenario.json
# Two of three servers are down for longer than the session timeout. Only a leader expires sessions,
# and a new leader gives each of them its full timeout again, so all survive. These are the clients
# that `--session` adds to `assess` and `rehearse`.
name: a 10 s session survives 20 s without a quorum
cluster: { extends: ./cluster.yaml, hosts: { c1: {} } }
workloads:
  members: { workload: zookeeper/idle, host: c1, clients: 3, timeout: 10s }
timeline:
  - { wait: 5s }
  - let: { old: leader QuorumPeerMain, other: any follower QuorumPeerMain }
  - { fault: kill, process: QuorumPeerMain, host: old }
  - { fault: kill, process: QuorumPeerMain, host: other }
  - { wait: 20s }
  - { host: old, run: zkServer.sh start }
  - { expect: { count: leader QuorumPeerMain, is: 1 }, within: 10s }
  - { wait: 15s, note: a session that nobody had renewed would have expired by now }
eventually:
  - { measure: members.granted, is: 10s }
  - { measure: members.expired, is: 0 }
  - { measure: members.longest-outage, is: 20s..35s }
