name: the mended leader runs no job after a pause
cluster: ./mended.yaml
timeline:
  - use: ./pause-the-leader.yaml
