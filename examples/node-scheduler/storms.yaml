name: the mended scheduler in storms
cluster: ./mended.yaml
timeline: []
never: { event: node/crashed }
nemesis:
  except: disk # the scheduler has no files, and ZooKeeper itself does not survive all of these
