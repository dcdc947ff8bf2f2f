# yaml-language-server: $schema=../../schemas/scenario.json
# Mistakes in zoo.cfg. The server exits with code 2 and logs the reason; `zkServer.sh start` only
# reports the failure.
name: a server rejects an invalid zoo.cfg
cluster: ./cluster.yaml
start: configured
timeline:
  - { host: m1, run: cp conf/zoo.cfg right.cfg, dir: /root/zookeeper-3.8.4 }
  - name: a number that is none
    steps:
      - { host: m1, run: echo tickTime=2s >> /root/zookeeper-3.8.4/conf/zoo.cfg }
      - { host: m1, run: zkServer.sh start-foreground, exit: 2 }
      - host: m1
        run: zkServer.sh start
        exit: 1
        expect: { stdout: Starting zookeeper ... FAILED TO START }
      - { host: m1, run: cp right.cfg conf/zoo.cfg, dir: /root/zookeeper-3.8.4 }
  - name: no data directory
    steps:
      - { host: m1, run: grep -v dataDir right.cfg > conf/zoo.cfg, dir: /root/zookeeper-3.8.4 }
      - { host: m1, run: zkServer.sh start-foreground, exit: 2 }
      - { host: m1, run: cp right.cfg conf/zoo.cfg, dir: /root/zookeeper-3.8.4 }
  - { host: all, run: zkServer.sh start, note: and with the right file it starts }
  - expect: { count: leader QuorumPeerMain, is: 1 }
    within: 5s
