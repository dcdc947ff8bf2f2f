name: a killed master is replaced, and returns as a replica
cluster: ./cluster.yaml
start: monitored
timeline:
  - { fault: kill, process: master Redis }
  - { expect: { count: master Redis, is: 1 }, within: 40s }
  - { let: { new: master Redis } }
  - host: each Sentinel
    run: Cli -p 26379 sentinel get-master-addr-by-name main
    expect: "${{ new.host }}\n6379"
    within: 20s
  - { heal: everything }
  - { expect: { role: Redis, host: r1, is: replica }, within: 60s }
