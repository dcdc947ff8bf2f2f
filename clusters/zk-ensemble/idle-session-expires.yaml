# yaml-language-server: $schema=../../schemas/scenario.json
# A client asks for a session of 60 s, but servers grant at most 20 ticks, which is 40 s here. So it
# does not survive 50 s without a network. The client finds out only when it reconnects. These are
# the clients that `--session` adds to `assess` and `rehearse`.
name: a session that requested 60 s expires after the negotiated 40 s
cluster: { extends: ./cluster.yaml, hosts: { c1: {} } }
workloads:
  members: { workload: zookeeper/idle, host: c1, clients: 3, timeout: 60s }
timeline:
  - { wait: 5s }
  - { fault: partition, between: [c1, rest], for: 50s, as: cut }
  - { wait: cut }
  - { wait: 25s, note: the clients connect again }
eventually:
  - { measure: members.granted, is: 40s }
  - { measure: members.expired, is: 3 }
