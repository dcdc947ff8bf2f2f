# yaml-language-server: $schema=../../schemas/scenario.json
# With a fourth DataNode, lost replicas can be replaced. Both NameNodes declare the lost
# DataNode dead at their first check after 630 s. Only the active one issues commands: a
# DataNode that has a replica copies it to one that does not. DataNodes ignore commands from a
# standby.
name: a dead DataNode's blocks are re-replicated to a fourth DataNode
cluster:
  extends: ./cluster.yaml
  hosts: { m4: { ip: 192.168.0.5 } }
  conf:
    workers: |
      m1
      m2
      m3
      m4
let: { lead: active NameNode, other: standby NameNode }
timeline:
  - { host: m3, run: "echo hello > /tmp/a.txt && hdfs dfs -put /tmp/a.txt /a.txt" }
  - expect:
      - {
          log: DataNode,
          host: m3,
          contains: "service to m1/192.168.0.2:9000 successfully registered",
        }
      - {
          log: DataNode,
          host: m3,
          contains: "service to m2/192.168.0.3:9000 successfully registered",
        }
    shows: B40
  - { fault: kill, process: DataNode, host: m3, as: loss }
  - wait: { event: hdfs-ha/command-executed, action: transfer }
    within: 630s..945s
    since: loss
  - host: m1
    run: hdfs fsck /a.txt -files -blocks -locations
    expect: { stdout: { contains: "Live_repl=3", matches: '192\.168\.0\.5' } }
    within: 10s
  - expect:
      - { log: NameNode, host: lead, contains: "ask" }
      - { event: hdfs-ha/command-executed, from: "${{ other.host }}", times: 0 }
    note: the standby has given no order
    shows: B40
