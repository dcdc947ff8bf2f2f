name: a Raft store under random network faults and pauses
cluster: ./cluster.yaml
timeline: []
nemesis:
  kinds: [partition, pause, delay, loss] # the log is in memory
