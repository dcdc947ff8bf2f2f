# A beacon with a deliberate bug. The invariant must detect it.
name: a beacon that skips its disk writes repeats a number
cluster: ./cluster.yaml
timeline:
  - { fault: beacon/skip-write, host: m1 }
  - wait: 5s
  - { fault: power-off, host: m1, for: 5s, as: dark }
  - { wait: dark }
  - { host: m1, run: "nohup Beacon >> /var/log/Beacon.log 2>&1 &" }
  - wait: 10s
fails: { by: beacon/never-twice }
