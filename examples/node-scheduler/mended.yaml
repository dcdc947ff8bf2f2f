name: node-scheduler-mended
extends: ./cluster.yaml
programs:
  Scheduler: { script: ./scheduler-mended.js }
