name: the fixed scheduler under random fault schedules
cluster: ./mended.yaml
timeline: []
never: { event: node/crashed }
nemesis:
  except: disk # the scheduler has no files, and ZooKeeper itself does not survive all of these
