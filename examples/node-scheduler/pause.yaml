name: a leader that was paused runs one job too many
cluster: ./cluster.yaml
timeline:
  - use: ./pause-the-leader.yaml
fails: { by: node/exclusive }
