# yaml-language-server: $schema=../../schemas/scenario.json
# A partitioned leader logs a write that the others do not have. The write was never acknowledged,
# and the others continue without it. When the old leader is back, it removes the write from its log
# (TRUNC).
name: the old leader's uncommitted write is truncated when it rejoins
cluster: ./cluster.yaml
let: { old: leader QuorumPeerMain }
timeline:
  - host: old
    run: (sleep 3; echo create /only-here 1; sleep 90) | zkCli.sh -server localhost:2181 > client.txt 2>&1 &
  - wait: { event: zookeeper/session-opened }
    within: 3s
  - { fault: partition, between: [old, rest], for: 15s, as: cut }
  - wait: { event: zookeeper/proposed, host: old }
    within: 5s
    note: proposed, and logged by nobody else
  - wait: cut
  - expect: { role: QuorumPeerMain, host: old, is: follower }
    within: 30s
  - expect: { event: zookeeper/truncated, host: old, times: 1 }
  - expect: { znode: /only-here, exists: false, seen-from: old }
