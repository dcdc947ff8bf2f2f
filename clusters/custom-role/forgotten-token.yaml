# yaml-language-server: $schema=./schemas/scenario.json
name: an invariant catches a scheduler that omits its fencing token
cluster: ./cluster.yaml
start: running
let: { old: leading Scheduler }
timeline:
  - { fault: scheduler/forget-token, host: old }
  - { fault: pause, process: Scheduler, host: old, for: 15s }
  - { wait: 30s }
fails: { by: scheduler/one-run-per-job } # must break, and for this reason
