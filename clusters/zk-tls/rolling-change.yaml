# yaml-language-server: $schema=../../schemas/scenario.json
# How to encrypt the connections between servers without an outage: three rolling restarts. First all
# servers accept both kinds of connection, then they switch to TLS, and finally they reject plaintext.
name: a running ensemble migrates to TLS without an outage
cluster: ./cluster.yaml
workloads:
  counting: { workload: zookeeper/counters, host: c1, every: 2s }
timeline:
  - name: accept servers with and without TLS
    each: { server: [m1, m2, m3] }
    steps:
      - host: server
        run: |
          echo portUnification=true >> $ZK_HOME/conf/zoo.cfg
          zkServer.sh restart
      - { expect: { cluster: redundant }, within: 10s, for: 2s }
  - name: use TLS
    each: { server: [m1, m2, m3] }
    steps:
      - host: server
        run: |
          echo sslQuorum=true >> $ZK_HOME/conf/zoo.cfg
          zkServer.sh restart
      - { expect: { cluster: redundant }, within: 10s, for: 2s }
  - name: refuse servers without TLS
    each: { server: [m1, m2, m3] }
    steps:
      - host: server
        run: |
          sed -i /portUnification/d $ZK_HOME/conf/zoo.cfg
          zkServer.sh restart
      - { expect: { cluster: redundant }, within: 10s, for: 2s }
  - name: a server with the old file is alone
    host: m1
    run: |
      sed -i s/sslQuorum=true/sslQuorum=false/ $ZK_HOME/conf/zoo.cfg
      zkServer.sh restart
  - { wait: 5s }
  - expect:
      - { role: QuorumPeerMain, host: m1, is: looking }
      - { log: QuorumPeerMain, host: m2, contains: Blocked insecure connection attempt }
eventually:
  - { measure: counting.lost, is: 0 }
  - { measure: counting.longest-gap, is: at most 8s }
