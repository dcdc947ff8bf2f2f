name: a paused leader runs one job too many when it resumes
cluster: ./cluster.yaml
timeline:
  - use: ./pause-the-leader.yaml
fails: { by: node/exclusive }
