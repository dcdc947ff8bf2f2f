# The primary alone acknowledges a write, so `quorate explore` finds a rollback.
extends: ./cluster.yaml
programs:
  Adapter: { env: { W: 1 } }
