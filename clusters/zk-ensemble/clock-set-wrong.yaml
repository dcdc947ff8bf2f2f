# yaml-language-server: $schema=../../schemas/scenario.json
# The leader's wall clock is set forward a day. Sessions are not affected, because timeouts use the
# monotonic clock. The timestamps in a Stat change, because the leader assigns them. Do not use
# ctime and mtime to order events.
name: a wrong wall clock affects timestamps but not sessions
cluster: { extends: ./cluster.yaml, hosts: { c1: {} } }
timeline:
  - host: c1
    run: (echo create -e /lock c1; sleep 3600) | zkCli.sh -server m1:2181 > client.txt 2>&1 &
  - expect: { znode: /lock, is: c1 }
    within: 3s
  - { fault: clock, host: leader QuorumPeerMain, offset: 1d, as: tomorrow }
  - { host: m1, run: zkCli.sh create /written-tomorrow 1 }
  - host: m1
    run: zkCli.sh stat /written-tomorrow
    expect: { lines: { some: ["ctime = Thu Jan 02 <time> UTC 2025"] } }
  - host: m1
    run: zkCli.sh stat /lock
    expect: { lines: { some: ["ctime = Wed Jan 01 <time> UTC 2025"] } }
  - expect: { znode: /lock, is: c1 }
    for: 1m
    note: a day has passed by the clock, and no session has expired
