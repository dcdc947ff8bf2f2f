# yaml-language-server: $schema=../../schemas/scenario.json
name: four servers work, but tolerate no more failures than three
cluster: { name: zk-4, plugins: [zookeeper], hosts: [m1, m2, m3, m4] }
timeline:
  - differs: B17 - the number of servers need not be odd
    expect:
      {
        log: QuorumPeerMain,
        host: m1,
        contains: "Non-optimal configuration, consider an odd number of servers.",
      }
  - { fault: kill, process: any follower QuorumPeerMain }
  - { expect: { cluster: led }, for: 10s }
  - { fault: kill, process: any follower QuorumPeerMain, as: second }
  - expect: { count: looking QuorumPeerMain, is: 2 }
    within: 13s
    since: second
    note: two of four are not more than half; with three servers the second failure ends the service, too
