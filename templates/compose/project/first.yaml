# Each member in turn is killed, cut off and powered off, and the cluster must become healthy again.
# No client reads or writes here, so a PASS does not prove that data survives, or that the others serve meanwhile.
# The power cuts are `synced`, since an idle member may have nothing to lose.
name: each member becomes healthy again after a fault (no data is checked)
cluster: ./cluster.yaml
# To see a failover, make it longer than the service needs to notice a fault: `--param outage=30s`.
params: { outage: { type: duration, default: 2s } }
