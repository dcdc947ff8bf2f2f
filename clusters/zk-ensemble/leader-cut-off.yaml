# yaml-language-server: $schema=../../schemas/scenario.json
# The leader is partitioned, but does not know it yet. It proposes a write that no follower
# acknowledges, so the write is never committed, and the client gets no response. On every tick, the
# leader counts the followers that it has heard from within syncLimit. Without a quorum it steps
# down. When it rejoins, the write is removed from its log.
name: a partitioned leader cannot commit writes
cluster: ./cluster.yaml
let: { old: leader QuorumPeerMain, others: each follower QuorumPeerMain }
timeline:
  - host: old
    run: (sleep 5; echo create /stale 1; sleep 90) | zkCli.sh -server localhost:2181 > client.txt 2>&1 &
    note: a client of the leader, on the leader's own host, with a session from before
  - wait: { event: zookeeper/session-opened }
    within: 3s
  - { fault: partition, between: [old, rest], for: 30s, as: cut }
  - wait: { event: zookeeper/proposed, host: old }
    within: 6s
    note: the client has written; the stale leader proposes it to nobody
  - name: from the cut to its end
    never: { event: zookeeper/committed, host: old }
    steps:
      # On real hosts this is a race: the old leader can step down first.
      - expect: { count: leader QuorumPeerMain, is: 2 }
        within: 9s..12s
        since: cut
        note: the others have elected; for a moment there are two, but only one has a quorum
      - expect: { event: zookeeper/stepped-down, host: old, since: cut }
        within: 9s..12s
        since: cut
        note: at a full tick after syncLimit ticks of silence, so within six ticks
      - { host: others, run: zkCli.sh ls /, expect: { lines: { some: ["[zookeeper]"] } } }
      - wait: cut
  - expect: { role: QuorumPeerMain, host: old, is: follower }
    within: 30s
  - expect: { znode: /stale, exists: false, seen-from: old }
    within: 5s
  - host: old
    run: cat client.txt
    expect:
      { lines: { some: [KeeperErrorCode = ConnectionLoss for /stale], none: [Created /stale] } }
