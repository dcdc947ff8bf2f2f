# yaml-language-server: $schema=../../schemas/scenario.json
# The leader's disk is full. It cannot write its log, so it steps down, and the others elect
# a new leader. It keeps trying to join, but cannot write the new epoch until space is
# freed.
name: a leader with a full disk steps down, and rejoins once space is freed
cluster: ./cluster.yaml
let: { old: leader QuorumPeerMain, others: each follower QuorumPeerMain }
without: { warning: check/known-bug, because: the server is not restarted }
timeline:
  - { host: old, run: zkCli.sh create /orders 1 }
  - { fault: disk, host: old, is: full, as: full }
  - host: others
    run: zkCli.sh set /orders $(printf %05000d 2) # too long for the rest of the log's last block
    exit: any
    note: may fail, and then nobody knows whether the data was changed
  - expect: { event: zookeeper/stepped-down, host: old, since: full }
  - expect: { count: leader QuorumPeerMain, is: 1 }
    within: 5s
  - { host: others, run: zkCli.sh set /orders 3 }
  - host: old
    run: zkServer.sh status
    exit: 1
    expect: { output: { contains: It is probably not running } }
    note: it runs, but serves nobody
  - heal: full
  - expect: { znode: /orders, is: 3, seen-from: old }
    within: 5s
