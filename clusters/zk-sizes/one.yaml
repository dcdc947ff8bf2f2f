# yaml-language-server: $schema=../../schemas/scenario.json
# One server runs in standalone mode, without elections. Its data depends on one disk, and while it
# is down, so is ZooKeeper.
name: a standalone server is a single point of failure
cluster: { name: zk-1, plugins: [zookeeper], hosts: [m1] }
timeline:
  - { host: m1, run: zkServer.sh status, expect: { output: { contains: "Mode: standalone" } } }
  - { host: m1, run: zkCli.sh create /data 1 }
  - { fault: kill, process: QuorumPeerMain }
  - host: m1
    run: zkServer.sh status
    exit: 1
    expect: { output: { contains: Error contacting service. It is probably not running. } }
  - { host: m1, run: zkServer.sh start }
  - expect: { znode: /data, is: 1 }
    within: 15s
