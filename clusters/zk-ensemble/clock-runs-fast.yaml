# yaml-language-server: $schema=../../schemas/scenario.json
# The leader's clock runs 50 % fast, so it counts 30 seconds in 20. It expires an unresponsive
# client 10 seconds early, and pings its followers more often.
name: a leader with a fast clock expires sessions early
cluster: { extends: ./cluster.yaml, hosts: { c1: {} } }
timeline:
  - host: c1
    run: (echo create -e /lock c1; sleep 120) | zkCli.sh -server m1:2181 > client.txt 2>&1 &
  - expect: { znode: /lock, is: c1 }
    within: 3s
  - { fault: clock, host: leader QuorumPeerMain, rate: 500000, as: haste }
  - expect: { znode: /lock, is: c1 }
    for: 1m
    note: a client that pings is safe; it pings every 10 s, and 20 s are allowed
  - { fault: power-off, host: c1, as: outage }
  - expect: { znode: /lock, exists: false }
    within: 10s..23s
    since: outage
    note: instead of 20 to 34 s
never: { event: zookeeper/stepped-down }
