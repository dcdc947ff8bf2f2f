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
      - { let: { old: primary Postgres } } # `old` still refers to this host after the failover
      - { fault: kill, process: Postgres, host: old }
      # PostgreSQL does not fail over by itself. The new primary commits without waiting for a standby.
      - { host: c1, run: "Sql -h p2 -c 'select pg_promote()'", expect: t, as: replaced }
      - expect: { measure: users.acknowledged-writes, since: replaced, is: at least 10 }
        within: 1m

  - name: (3) the old primary rejoins, and writes continue
    steps:
      # With its old data, it would start as a second primary.
      - { host: old, run: Wipe && Clone -h p2 }
      - { heal: everything }
      - { expect: { role: Postgres, host: old, is: standby }, within: 1m }
      - { wait: 30s, as: settled } # a recovery must last this long
      - expect:
          measure: users.acknowledged-writes
          since: settled
          is: at least 5
        within: 1m

# Checked once, after the timeline ends.
eventually: { measure: users.lost, is: 0 }
