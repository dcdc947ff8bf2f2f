# yaml-language-server: $schema=../../schemas/scenario.json
# Monitoring systems and load balancers read each NameNode's state from /jmx and /isActive. After
# the active NameNode dies, the other one reports that it is active, and since when.
name: /jmx and /isActive reflect a failover
cluster: ./cluster.yaml
let: { old: active NameNode, new: standby NameNode }
timeline:
  - host: m3
    run: |
      curl -s 'http://m1:50070/jmx?qry=Hadoop:service=NameNode,name=NameNodeStatus'
      curl -s 'http://m2:50070/jmx?get=Hadoop:service=NameNode,name=FSNamesystem::tag.HAState'
    expect: { stdout: { contains: ['"State" : "active"', '"tag.HAState" : "standby"'] } }
  - { host: m3, run: curl -s http://m1:50070/isActive, expect: I am Active! }
  - { host: m3, run: curl -sf http://m2:50070/isActive, expect: { exit: 22 } }

  - { fault: kill, process: NameNode, host: old, as: death }
  - host: m3
    run: curl -s 'http://m2:50070/jmx?qry=Hadoop:service=NameNode,name=NameNodeStatus'
    expect:
      stdout:
        contains: '"State" : "active"'
        matches: '"LastHATransitionTime" : [1-9]'
    within: 1s..6s
    since: death
  - { host: m3, run: curl -sf http://m1:50070/isActive, expect: { exit: 7 } }
  - host: m3
    run: curl -s 'http://m2:50070/jmx?qry=Hadoop:service=NameNode,name=FSNamesystemState'
    expect:
      stdout:
        contains: ['"FSState" : "Operational"', '"NumLiveDataNodes" : 3']
