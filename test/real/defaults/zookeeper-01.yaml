name: a stopped and wiped follower gets its data back
cluster: quorate/zookeeper
let: { f: any follower QuorumPeerMain }
timeline:
  - { host: c1, run: zkCli.sh -server m1 create /a one }
  - { fault: stop, process: QuorumPeerMain, host: f }
  - { host: f, run: rm -r /root/zookeeper-3.8.4/data/version-2 }
  - { host: f, run: zkServer.sh start }
  - { expect: { role: QuorumPeerMain, host: f, is: follower }, within: 1m }
  - { host: f, run: zkCli.sh get /a, expect: { contains: one } }
