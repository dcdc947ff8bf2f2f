# Each member answers reads alone, so `quorate explore` finds stale ones.
extends: ./cluster.yaml
programs:
  Get: { args: [--consistency, s] }
