# A beacon must remember its count after a power loss.
name: a beacon resumes counting after a power failure
cluster: ./cluster.yaml
uptime: 0s # the checks name the first numbers
timeline:
  - expect: { beacon/reached: at least 3, host: m1 }
    within: 10s
  - { fault: power-off, host: m1, for: 5s, as: dark }
  - { wait: dark }
  - { host: m1, run: "nohup Beacon >> /var/log/Beacon.log 2>&1 &" }
  - expect: { beacon/reached: at least 6, host: m1 }
    within: 10s
  - { host: m1, run: beacon status, expect: number <int> }
  - expect: { cluster: redundant }
