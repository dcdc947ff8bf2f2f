# yaml-language-server: $schema=../../schemas/scenario.json
# The network drops 5 % of packets and delays the rest by 200 ms. TCP retransmits lost packets, and
# ZooKeeper tolerates the delay as long as it is well below syncLimit.
name: packet loss and delay slow an ensemble down without affecting correctness
cluster: ./cluster.yaml
timeline:
  - { fault: loss, between: [m1, m2, m3], rate: 5%, for: 2m, as: lossy }
  - { fault: delay, between: [m1, m2, m3], by: 200ms, jitter: 50ms, for: 2m }
  - host: m1
    run: |
      for i in $(seq 20); do echo create /order-$i $i; done | zkCli.sh > created.txt 2>&1
      grep -c Created created.txt
    expect: { stdout: "20", took: more than 8s }
    note: each write is there and back, at best 0.4 s
  - wait: lossy
  - expect:
      - { znode: /order-20, is: 20, seen-from: m1 }
      - { znode: /order-20, is: 20, seen-from: m2 }
      - { znode: /order-20, is: 20, seen-from: m3 }
    within: 30s
never: { event: zookeeper/elected }
