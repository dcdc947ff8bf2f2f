name: a server does not read a record that is larger than its jute.maxbuffer allows
cluster: { plugins: [zookeeper], hosts: [m1] }
timeline:
  - {
      host: m1,
      run: "zkCli.sh create /big $(printf %s $(seq 10000)) 2>&1 | grep -o 'Created /big'",
    }
  - { host: m1, run: "JVMFLAGS=-Djute.maxbuffer=10000 zkServer.sh restart >/dev/null 2>&1; true" }
  - { expect: { log: QuorumPeerMain, host: m1, contains: Unreasonable length }, within: 30s }
  - { expect: { process: QuorumPeerMain, host: m1, is: gone }, within: 30s }
