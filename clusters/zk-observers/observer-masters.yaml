# yaml-language-server: $schema=../../schemas/scenario.json
# With observerMasterPort, observers sync from followers. The leader sends each transaction only to
# its two followers, which forward it. Clients see no difference. When a follower dies, its
# observers use the other one. The leader does not listen on this port.
name: observers sync from followers when observerMasterPort is set
cluster:
  extends: ./cluster.yaml
  conf: { zoo.cfg: { observerMasterPort: 2191 } }
let: { lead: leader QuorumPeerMain, one: any follower QuorumPeerMain }
timeline:
  - host: lead
    run: curl -s localhost:8080/commands/observers
    expect: { output: { contains: '"synced_observers" : 0,' } }
  - { host: o1, run: zkCli.sh create /from-afar o1 }
  - expect: { znode: /from-afar, is: o1, seen-from: o2 }
    within: 50ms
  - { fault: kill, process: each QuorumPeerMain, host: one }
  - { expect: { count: follower QuorumPeerMain, is: 1 }, for: 4s }
  - host: any follower QuorumPeerMain
    run: curl -s localhost:8080/commands/observers
    expect: { output: { contains: '"synced_observers" : 2,' } }
  - { host: o2, run: zkCli.sh set /from-afar o2 }
  - expect: { znode: /from-afar, is: o2, seen-from: o1 }
    within: 50ms
