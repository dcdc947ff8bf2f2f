name: a server that does not know the leader follows the next one
cluster: ../damages/clusters/zookeeper.yaml
timeline:
  - { expect: { role: QuorumPeerMain, host: heir, is: follower }, within: 1m }
  - { fault: kill, process: QuorumPeerMain, host: [heir, third] }
  - { host: third, run: zkServer.sh start }
  - { expect: { role: QuorumPeerMain, host: first, is: leader }, within: 1m }
  - { host: heir, run: "sed -i '/^server.3=/d' zookeeper-3.8.4/conf/zoo.cfg; zkServer.sh start" }
  - { wait: 30s }
  - { expect: { role: QuorumPeerMain, host: heir, is: looking } }
  - { fault: kill, process: QuorumPeerMain, host: first }
  - { expect: { count: leader QuorumPeerMain, is: 1 }, within: 2m }
  - { expect: { count: follower QuorumPeerMain, is: 1 }, within: 1m }
  - { host: heir, run: zkCli.sh -server heir create /probe }
