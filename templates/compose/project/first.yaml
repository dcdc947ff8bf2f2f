# Each member in turn is killed, cut off and powered off, and the cluster must become healthy again.
# No client reads or writes here, so a PASS does not prove that data survives, or that the others serve meanwhile.
name: each member becomes healthy again after a fault (no data is checked)
cluster:
  extends: ./cluster.yaml
  # Remove this once the scenario writes. It then fails if a power cut finds no data on the disk.
  without: { warning: check/real-disk, because: an idle member may write nothing }
# To see a failover, make it longer than the service needs to notice a fault: `--param outage=30s`.
params: { outage: { type: duration, default: 2s } }
