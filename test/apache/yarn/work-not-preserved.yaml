# After TestRMRestart.testRMRestart.
# After TestRMRestart.testQueueMetricsOnRMRestart.
name: without work-preserving recovery, the old master is turned away, and a new attempt does the work
cluster:
  extends: ./cluster.yaml
  conf:
    yarn-site.xml:
      yarn.resourcemanager.work-preserving-recovery.enabled: false
timeline:
  - { use: ./submit.yaml, with: { map-ms: 20000 } }
  - { expect: { count: YarnChild, is: 1 }, within: 1m }
  - { fault: pause, process: NodeManager, as: pause }
  - { use: ./restart.yaml }
  - { expect: { count: MRAppMaster, is: 0 }, within: 1m }
  - use: ./attempts.yaml
    with: { are: 1 LAUNCHED }
    without: { warning: check/result-changed, because: the attempt expires if the pause goes on }
  - { heal: pause }
  - { expect: { application: Sleep job, is: RUNNING }, within: 2m }
  - host: m1
    run: "curl -s m1:8088/ws/v1/cluster/metrics"
    expect: { contains: ['"appsSubmitted":1,', '"appsPending":0,', '"appsRunning":1,'] }
  - host: m1
    run: "yarn applicationattempt -list $(cat /tmp/app)"
    expect: { contains: "container_<int>_0001_02_000001" }
  - { expect: { application: Sleep job, is: SUCCEEDED }, within: 2m }
  - { wait: { event: yarn-ha/attempt, state: FINISHED }, within: 2m }
  - host: m1
    run: "curl -s m1:8088/ws/v1/cluster/metrics"
    expect: { contains: ['"appsSubmitted":1,', '"appsRunning":0,', '"appsCompleted":1,'] }
