name: the fixed scheduler runs no extra job after its leader is paused
cluster: ./mended.yaml
timeline:
  - use: ./pause-the-leader.yaml
