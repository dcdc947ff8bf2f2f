# All members lose power at once while clients write. This finds a service that acknowledges a write before it is on a
# disk. It needs /dev/fuse.
# It does not prove that writes survive a failover. `quorate explore cluster.yaml --allow-commands` tests that.
name: own-store loses no acknowledged write when all members lose power
cluster: ./cluster.yaml

# Clients that write throughout the timeline, and read everything back from each server at the end.
workloads: { users: { workload: own-workload, host: own-client } }

timeline:
  - { expect: { measure: users.acknowledged-writes, is: at least 5 }, within: 2m }
  - { fault: power-off, host: each member }
  - { wait: 1s }
  - { heal: everything }
  - { use: ./healthy.yaml }
  - { wait: 30s, as: settled } # a recovery must last this long
  - expect:
      measure: users.acknowledged-writes
      since: settled
      is: at least 3
    within: 1m

# Checked once, after the timeline ends.
eventually: { measure: users.lost, is: 0 }
