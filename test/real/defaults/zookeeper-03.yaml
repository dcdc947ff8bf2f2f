name: a write without a quorum succeeds (false)
cluster: quorate/zookeeper
let: { boss: leader QuorumPeerMain }
timeline:
  - { fault: pause, process: each follower QuorumPeerMain }
  - { wait: 15s }
  - { host: boss, run: timeout 30 zkCli.sh create /b two }
