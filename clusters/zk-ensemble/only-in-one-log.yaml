# yaml-language-server: $schema=../../schemas/scenario.json
# A partitioned leader logs a write that the others do not have. zkTxnLogToolkit.sh prints the logs
# and shows the difference. After the leader is back, the write is gone, because it was never
# committed.
name: zkTxnLogToolkit.sh shows a write that only the old leader logged
cluster: ./cluster.yaml
let: { old: leader QuorumPeerMain, other: any follower QuorumPeerMain }
timeline:
  - { host: other, run: zkCli.sh create /everywhere 1 }
  - host: old
    run: (sleep 3; echo create /only-here 1; sleep 90) | zkCli.sh -server localhost:2181 > client.txt 2>&1 &
  - wait: { event: zookeeper/session-opened, host: old }
    within: 3s
  - { fault: partition, between: [old, rest], for: 15s, as: cut }
  - wait: { event: zookeeper/proposed, host: old }
    within: 5s
  - host: old
    run: zkTxnLogToolkit.sh /root/zookeeper-3.8.4/data/version-2/log.100000001
    expect:
      stdout:
        contains: ["create /everywhere,1,", "create /only-here,1,[31,s{'world,'anyone}"]
  - host: other
    run: zkTxnLogToolkit.sh /root/zookeeper-3.8.4/data/version-2/log.100000001
    expect: { stdout: { not: { contains: /only-here } } }
  - wait: cut
  - expect: { role: QuorumPeerMain, host: old, is: follower }
    within: 30s
  - host: old
    run: zkTxnLogToolkit.sh /root/zookeeper-3.8.4/data/version-2/log.100000001
    expect: { stdout: { not: { contains: /only-here } } }
    note: TRUNC has cut it off
