name: a restart of everything keeps the new master and its data
cluster: ./cluster.yaml
start: monitored
timeline:
  - { fault: kill, process: master Redis }
  - { expect: { count: master Redis, is: 1 }, within: 40s }
  - { let: { new: master Redis } }
  - { expect: { log: Sentinel, host: each Sentinel, contains: +switch-master }, within: 20s }
  - { host: new, run: Cli set colour red, expect: OK }
  - { fault: stop, process: [each running Sentinel, each running Redis] }
  - { heal: everything }
  - { expect: { count: replica Redis, is: 2 }, within: 60s }
  - { expect: { role: Redis, host: new, is: master } }
  - { host: each Redis, run: Cli get colour, expect: red }
