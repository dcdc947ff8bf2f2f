# yaml-language-server: $schema=../../schemas/scenario.json
# A server answers reads from its own memory. A partitioned follower does not notice the partition
# at first, and returns stale data for up to syncLimit. A client that needs the latest value calls
# `sync` first. Here, `sync` gets no response.
name: a partitioned follower serves stale reads for a while
cluster: ./cluster.yaml
let: { lead: leader QuorumPeerMain, behind: any follower QuorumPeerMain }
timeline:
  - { host: lead, run: zkCli.sh create /price 10 }
  - host: behind
    run: (sleep 4; echo get /price; sleep 60) | zkCli.sh -server localhost:2181 > reader.txt 2>&1 &
  - wait: { event: zookeeper/session-opened }
    within: 3s
  - { fault: partition, between: [behind, rest], for: 30s, as: cut }
  - { host: lead, run: zkCli.sh set /price 20 }
  - expect:
      - { znode: /price, is: 20, seen-from: lead }
      - { znode: /price, is: 10, seen-from: behind }
    for: 6s
  - host: behind
    run: grep -x '[0-9][0-9]' reader.txt
    expect: "10"
    note: asked seconds after the price had changed
  - expect: { role: QuorumPeerMain, host: behind, is: looking }
    within: 9s..12s
    since: cut
    note: now it knows, and answers nobody; its client is disconnected
  - host: behind
    run: cat reader.txt
    expect: { contains: "state:Disconnected" }
    within: 2s
  - wait: cut
  - expect: { znode: /price, is: 20, seen-from: behind }
    within: 30s
