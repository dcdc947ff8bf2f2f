name: a paused master is replaced, then demoted
cluster: ./cluster.yaml
start: monitored
timeline:
  - { fault: pause, process: master Redis, as: frozen }
  - { expect: { count: master Redis, except: r1, is: 1 }, within: 40s }
  - { heal: frozen }
  - { expect: { role: Redis, host: r1, is: replica }, within: 60s }
