# Each member in turn is killed, cut off and powered off, and the cluster must become healthy again.
# No client reads or writes here, so a PASS does not prove that data survives, or that the others serve meanwhile.
# The power cuts are `synced`, since an idle member may have nothing to lose.
name: each member becomes healthy again after a fault (no data is checked)
cluster: ./cluster.yaml
params:
  # To see a failover, make it longer than the service needs to notice a fault: `--param outage=30s`.
  # A restart policy ends a kill sooner.
  outage: { type: duration, default: 2s }
  aftermath: { type: duration, default: 30s }
timeline:
  - each: { member: each member }
    steps:
      - { fault: kill, process: each member, host: "${{ member }}" }
      - { wait: "${{ params.outage }}" }
      - { heal: everything }
      - { use: ./healthy.yaml }

      - { fault: partition, between: ["${{ member }}", rest] }
      - { wait: "${{ params.outage }}" }
      - { heal: everything }
      - { use: ./healthy.yaml }

      - { fault: power-off, host: "${{ member }}", synced: true }
      - { wait: "${{ params.outage }}" }
      - { heal: everything }
      - { use: ./healthy.yaml }

  # A healthcheck may notice only later that a member has not recovered.
  - { wait: "${{ params.aftermath }}" }
  - { use: ./healthy.yaml }
