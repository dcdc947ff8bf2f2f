# yaml-language-server: $schema=../../schemas/scenario.json
# A client's host loses power. The client pings when it has been idle for a third of its timeout
# (30 s here), so its last message is 0 to 10 s old. After 30 s more, rounded up to the next tick,
# the leader expires the session and deletes its ephemeral znodes in one transaction. A client that
# sends `quit` ends its session at once.
name: a session ends when its client times out or quits
cluster: { extends: ./cluster.yaml, hosts: { c1: {}, c2: {} } }
timeline:
  - host: c1
    run: (echo create -e /silent c1; sleep 120) | zkCli.sh -server m1:2181 > client.txt 2>&1 &
  - host: c2
    run: (echo create -e /polite c2; sleep 8; echo quit) | zkCli.sh -server m3:2181 > client.txt 2>&1 &
  - expect:
      - { znode: /silent, is: c1 }
      - { znode: /polite, is: c2 }
    within: 3s
  - wait: { event: zookeeper/session-closed, ephemerals: 1 }
    within: 10s
    note: c2 has quit, and its ephemeral is gone with its session
  - expect: { znode: /polite, exists: false }
  - { fault: power-off, host: c1, as: outage }
  - expect: { znode: /silent, exists: false }
    within: 20s..34s
    since: outage
    note: 30 s from its last ping, up to a tick, and up to half a tick until the leader heard of it
  - expect: { event: zookeeper/session-expired, since: outage, timeoutMs: 30000, times: at least 1 }
