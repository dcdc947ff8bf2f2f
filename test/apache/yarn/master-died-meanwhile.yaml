# After TestWorkPreservingRMRestart.testAMfailedBetweenRMRestart.
name: the containers of a master that died during the restart are stopped
cluster: ./cluster.yaml
timeline:
  - { use: ./submit.yaml }
  - { expect: { count: YarnChild, is: 1 }, within: 1m }
  - { fault: kill, process: ResourceManager }
  - { fault: kill, process: MRAppMaster }
  - { heal: daemons }
  - { wait: { event: yarn-ha/attempt, state: FAILED }, within: 2m }
  - { expect: { count: YarnChild, is: 0 }, within: 5s }
  - host: m1
    run: "curl -s m1:8088/ws/v1/cluster/metrics"
    expect: { contains: '"containersAllocated":0,' }
  - { expect: { application: Sleep job, is: RUNNING }, within: 2m }
  - { use: ./attempts.yaml, with: { are: 1 FAILED 2 RUNNING } }
  - { expect: { count: YarnChild, is: 1 }, within: 1m }
