name: the fixed scheduler under random fault schedules
cluster: ./mended.yaml
timeline:
  - { expect: { log: Scheduler, any-host: [m1, m2], contains: runs job }, within: 15s }
never: { event: node/crashed }
nemesis:
  except: disk # the scheduler has no files, and ZooKeeper itself does not survive all of these
