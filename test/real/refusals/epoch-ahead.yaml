name: a server with a later epoch than the leader tries again without end
cluster: ../damages/clusters/zookeeper.yaml
timeline:
  - { expect: { role: QuorumPeerMain, host: heir, is: follower }, within: 1m }
  - { fault: kill, process: QuorumPeerMain, host: heir }
  - { host: heir, run: echo -n 9 > /root/zookeeper/version-2/acceptedEpoch; zkServer.sh start }
  - { wait: 20s }
  - host: heir
    run: |
      count() { cat zookeeper-3.8.4/logs/* | grep -c 'IOException: Leaders epoch, 1 is less than accepted epoch, 9'; }
      before=$(count); sleep 10; test $(($(count) - before)) -ge 10
  - { expect: { role: QuorumPeerMain, host: heir, is: looking } }
  - { fault: kill, process: QuorumPeerMain, host: first }
  - { wait: 10s }
  - { expect: { role: QuorumPeerMain, host: heir, is: <leader|follower> }, within: 1m }
  - { host: heir, run: zkCli.sh -server heir create /probe }
