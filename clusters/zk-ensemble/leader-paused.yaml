# yaml-language-server: $schema=../../schemas/scenario.json
# The leader is paused, as by a long garbage collection. Its host still acknowledges packets,
# so no connection breaks, but the pings stop. After syncLimit (5 ticks of 2 s) without a
# packet the followers give up. When the old leader resumes, it finds out that there is a new
# one.
name: a paused leader is replaced after syncLimit
cluster: ./cluster.yaml
let: { old: leader QuorumPeerMain, others: each follower QuorumPeerMain }
timeline:
  - { host: m1, run: zkCli.sh create /master before }
  - { fault: pause, process: leader QuorumPeerMain, for: 25s, as: pause }
  - host: old
    run: zkServer.sh status
    exit: 1
    expect: { output: { contains: Error contacting service. It is probably not running. } }
    note: the port accepts, for that is done by the kernel; nobody answers
  - expect:
      role: QuorumPeerMain
      host: others
      is: <leader|follower>
      without: { warning: check/false-later, because: this shows that they have not noticed yet }
  - expect: { event: zookeeper/elected, host: others, since: pause, times: 2 }
    within: 9s..12s
    since: pause
    note: 10 s after the last ping, which was up to a second old
  - expect: { count: leader QuorumPeerMain, is: 2 }
    within: 2s
    note: the sleeper still believes that it leads
  - host: others
    run: zkCli.sh set /master after
  - wait: pause
  - expect:
      - { role: QuorumPeerMain, host: old, is: follower }
      - { count: leader QuorumPeerMain, is: 1 }
      - { znode: /master, is: after, dataVersion: 2, seen-from: old }
    within: 5s
    note: awake again, it finds its followers gone, and follows
