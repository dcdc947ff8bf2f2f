# yaml-language-server: $schema=../../schemas/scenario.json
# fsync fails with an input/output error. The server cannot know what is on the disk, so the simulated one
# exits at the first error. A real 3.8.4 only ends its role and carries on: the known bug that is waived below.
name: a server exits when fsync fails
cluster: ./cluster.yaml
let: { lead: leader QuorumPeerMain, broken: any follower QuorumPeerMain }
without:
  { warning: check/known-bug, because: the failed transaction is fetched from the leader again }
timeline:
  - { fault: disk, host: broken, is: failing, as: failure }
  - host: lead
    run: zkCli.sh create /orders 1
  - expect:
      { event: process/exited, program: QuorumPeerMain, host: broken, since: failure, code: 1 }
    within: 1s
    note: with the first transaction that it was asked to log
  - { host: lead, run: zkCli.sh set /orders 2 }
  - heal: failure
  - { host: broken, run: zkServer.sh start }
  - expect: { znode: /orders, is: 2, seen-from: broken }
    within: 5s
