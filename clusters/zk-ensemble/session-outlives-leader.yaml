# yaml-language-server: $schema=../../schemas/scenario.json
# Only the leader tracks session timeouts. When the client and then the leader
# are lost, the new leader gives every session a full timeout again. An ephemeral
# znode can thus stay for almost twice the timeout, which makes a failover
# slower.
name: a new leader resets every session's timeout
cluster: { extends: ./cluster.yaml, hosts: { c1: {} } }
timeline:
  - host: c1
    run: (echo create -e /lock c1; sleep 120) | zkCli.sh -server m1:2181 > client.txt 2>&1 &
  - expect: { znode: /lock, is: c1 }
    within: 3s
  - { fault: power-off, host: c1, as: outage }
  - wait: 15s
  - { fault: kill, process: leader QuorumPeerMain, as: kill }
  - expect: { count: leader QuorumPeerMain, is: 1 }
    within: 200ms..1s
    since: kill
  - expect: { znode: /lock, is: c1 }
    for: 20s
    note: the old leader would have expired it by now
  - expect: { znode: /lock, exists: false }
    within: 30s..33s
    since: kill
