name: no acknowledged write is lost when the master is killed
cluster: ./cluster.yaml

# Clients that write throughout the timeline, and read everything back from each server at the end.
workloads: { users: { workload: node/clients, host: c1 } }

timeline:
  - name: (1) clients write
    steps:
      - { expect: { measure: users.acknowledged-writes, is: at least 10 }, within: 1m }

  - name: (2) kill the master, and writes resume
    steps:
      - { let: { old: master Redis } } # `old` still refers to this host after the failover
      - { fault: kill, process: Redis, host: old }
      - { expect: { count: master Redis, except: old, is: 1 }, within: 1m, as: replaced }
      - expect: { measure: users.acknowledged-writes, since: replaced, is: at least 10 }
        within: 1m

  - name: (3) the old master rejoins, and writes continue
    steps:
      - { heal: everything }
      - { expect: { role: Redis, host: old, is: replica }, within: 1m }
      - { wait: 30s, as: settled } # a recovery must last this long
      - expect:
          measure: users.acknowledged-writes
          since: settled
          is: at least 5
        within: 1m

# Checked once, after the timeline ends.
eventually: { measure: users.lost, is: 0 }
