name: no acknowledged write is lost when the primary is killed
cluster: ./cluster.yaml

# Clients that write throughout the timeline, and read everything back from each server at the end.
workloads: { users: { workload: node/clients, host: c1 } }

timeline:
  - name: (1) clients write
    steps:
      - { expect: { measure: users.acknowledged-writes, is: at least 10 }, within: 1m }

  - name: (2) kill the primary, and writes resume
    steps:
      - { let: { old: primary Mongod } } # `old` still refers to this host after the failover
      - { fault: kill, process: Mongod, host: old }
      - { expect: { count: primary Mongod, except: old, is: 1 }, within: 1m, as: replaced }
      - expect: { measure: users.acknowledged-writes, since: replaced, is: at least 10 }
        within: 1m

  - name: (3) the old primary rejoins, and writes continue
    steps:
      - { heal: everything }
      - { expect: { role: Mongod, host: old, is: secondary }, within: 1m }
      - { wait: 30s, as: settled } # a recovery must last this long
      - expect:
          measure: users.acknowledged-writes
          since: settled
          is: at least 5
        within: 1m

# Checked once, after the timeline ends.
eventually: { measure: users.lost, is: 0 }
