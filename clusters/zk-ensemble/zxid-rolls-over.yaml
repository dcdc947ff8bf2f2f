# yaml-language-server: $schema=../../schemas/scenario.json
# The lower 32 bits of a zxid count the writes of one leader. When they are used up, the leader steps
# down, and the counter restarts in the next epoch. At 1,000 writes per second that happens every 50
# days. ZooKeeper's own test setting makes each leader start 300 writes before the rollover.
name: the leader steps down when the zxid rolls over
cluster:
  extends: ./cluster.yaml
  conf:
    zoo.cfg: { testingonly.initialZxid: 4294966995 }
let: { old: leader QuorumPeerMain }
timeline:
  - { host: m1, run: zkCli.sh create /master before }
  - host: m1
    run: for i in $(seq 320); do echo "set /master $i"; done | zkCli.sh &>/dev/null
    exit: any
    note: the write that would get the last zxid fails, and so may the next ones
  - expect: { log: QuorumPeerMain, host: old, contains: zxid lower 32 bits have rolled over }
  - { expect: { count: follower QuorumPeerMain, is: 2 }, within: 15s }
  - { host: m1, run: zkCli.sh create /next after }
  - { expect: { znode: /next, is: after } }
