# yaml-language-server: $schema=../../schemas/scenario.json
# A session belongs to the ensemble, not to a server. When its server dies, the client connects to
# the next server in its list with the session ID and password, and continues. Its ephemeral znodes
# stay, with the same owner.
name: a session survives a move to another server
cluster:
  extends: ./cluster.yaml
  hosts: { c1: {} }
  without: [{ warning: check/false-later, because: the client exits by itself after two minutes }]
timeline:
  - host: c1
    run: (echo create -e /lock c1; sleep 120) | zkCli.sh -server m1:2181,m3:2181 > client.txt 2>&1 &
  - expect: { znode: /lock, is: c1 }
    within: 3s
  - { fault: kill, process: QuorumPeerMain, host: m1, as: first }
  - wait: 5s
    note: the client was connected to m1 or to m3, as the shuffled list had it
  - { host: m1, run: zkServer.sh start }
  - { fault: kill, process: QuorumPeerMain, host: m3 }
  - wait: 5s
  - expect: { event: zookeeper/session-moved, since: first, times: 1..2 }
    note: one of the two was its server; perhaps both, one after the other
  - expect: { znode: /lock, is: c1, dataVersion: 0, owner: { not: "0x0" } }
    for: 1m
    note: twice the time-out; the session lives, for its client is heard from
never:
  - { event: zookeeper/session-closed }
  - { event: zookeeper/session-expired }
