# One server. PostgreSQL refuses to run as root, and `initdb` and `postgres` must be on the PATH.
programs:
  Postgres:
    command: ${{ dir }}/start
    env: { PGDATA: "${{ data }}/pg", LC_ALL: C }
    stop: main-process
    files:
      start: |
        #!/bin/sh -e
        if [ ! -d "$PGDATA" ]; then
          initdb -U postgres -A trust -E UTF8 --no-sync
          echo 'host all all all trust' >>"$PGDATA/pg_hba.conf"
        fi
        exec postgres -h 0.0.0.0 -k "${{ data }}" -c shared_buffers=16MB "$@"
    states: { ready: ready to accept connections }
    formed-by: created
    workload:
      model: set
      every: 300ms
      operations:
        add:
          run: Sql -h ${{ server }} -c 'insert into items values (${{ value }})'
          failed: { text: Connection refused }
        read:
          run: Sql -h ${{ server }} -c 'table items'
          failed: { text: Connection refused }
  Sql: { command: psql -U postgres -XqAt, env: { LC_ALL: C } }
hosts:
  p1: { roles: Postgres }
  c1: {}
stages:
  created:
    - { host: c1, run: "Sql -h p1 -c 'create table items (id int)'" }
