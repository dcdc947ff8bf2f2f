name: the standby takes over when the leader loses power
cluster: ../clusters/small.yaml
workloads:
  editors: { workload: bulletin/edit, host: c1 }
timeline:
  - wait: 5s
  - { fault: power-off, host: active Bulletin }
  - wait: 30s
  - expect: { measure: editors.longest-outage, is: at most 30s }
