# yaml-language-server: $schema=../../schemas/scenario.json
# A client looks for a ResourceManager while none is active. Its first failover is immediate. Before
# each later one it waits 15 to 45 s, although the new ResourceManager is active much sooner.
name: a job is submitted while no ResourceManager is active
cluster: ./cluster.yaml
let: { old: active ResourceManager, new: standby ResourceManager }
timeline:
  - { fault: kill, process: ResourceManager, host: old, as: kill }
  - host: m3
    run: >-
      yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-3.3.6-tests.jar
      sleep -m 1 -r 0 -mt 1000
    expect: { stderr: { contains: [Failing over to, completed successfully] } }
    within: 3m
eventually:
  - { measure: yarn-ha.without-active, is: at most 14s }
