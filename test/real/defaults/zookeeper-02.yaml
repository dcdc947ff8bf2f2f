name: a stopped leader does not start with the id of no member
cluster: quorate/zookeeper
let: { old: leader QuorumPeerMain }
timeline:
  - { fault: stop, process: QuorumPeerMain, host: old }
  - { host: old, run: echo 9 > /root/zookeeper-3.8.4/data/myid }
  - { host: old, run: zkServer.sh start, exit: any }
  - { wait: 15s }
  - { expect: { process: QuorumPeerMain, host: old, is: gone } }
  - { expect: { count: leader QuorumPeerMain, except: old, is: 1 } }
