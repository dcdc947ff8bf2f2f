# yaml-language-server: $schema=../../schemas/scenario.json
# The ensemble grows from three servers to five while clients write. The two new servers already
# follow as non-voters. After the change is committed they vote, and two of the old ones can fail.
name: an ensemble grows from three servers to five
cluster: ./cluster.yaml
timeline:
  - expect: { count: follower QuorumPeerMain, is: 4 }
    within: 10s
    note: m4 and m5 follow, and have no vote
  - { host: m1, run: zkCli.sh create /orders 1 }
  - host: m1
    run: zkCli.sh reconfig -add "server.4=m4:2888:3888;2181,server.5=m5:2888:3888;2181"
    expect:
      output: { contains: "server.5=m5:2888:3888:participant;0.0.0.0:2181" }
  - host: m5
    run: zkCli.sh config
    expect: { output: { contains: "server.4=m4:2888:3888:participant;0.0.0.0:2181" } }
  - host: m1
    run: grep dynamicConfigFile /root/zookeeper-3.8.4/conf/zoo.cfg
    expect: { output: { contains: zoo.cfg.dynamic. } }
    note: zoo.cfg points at the new membership, and has none of its own any more
  - { fault: kill, process: each QuorumPeerMain, host: [m2, m3], as: kill }
  - expect: { count: leader QuorumPeerMain, is: 1 }
    within: 10s
    since: kill
  - { host: m4, run: zkCli.sh set /orders 2 }
