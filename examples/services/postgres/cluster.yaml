# PostgreSQL refuses to run as root. `initdb` and `postgres` must be on the PATH.
programs:
  Postgres:
    command: ${{ dir }}/start
    # The server and psql translate their messages, and the patterns below are in English.
    env: { PGDATA: "${{ data }}/pg", PGUSER: postgres, LC_ALL: C }
    stop: main-process
    files:
      start: |
        #!/bin/sh -e
        if [ ! -d "$PGDATA" ] && [ ${{ host }} = p1 ]; then
          initdb -U postgres -A trust -E UTF8 --no-sync
          printf 'host all all all trust\nhost replication all all trust\n' >>"$PGDATA/pg_hba.conf"
        fi
        until [ -d "$PGDATA" ] || pg_basebackup -d "host=p1 application_name=${{ host }}" -D "$PGDATA" -R -c fast --no-sync; do sleep 1; done
        exec postgres -h 0.0.0.0 -k "${{ data }}" -c shared_buffers=16MB
    states: { primary: ready to accept connections, standby: started streaming WAL }
    standing: { primary: leads }
    workload:
      model: set
      clients: 2
      every: 500ms
      catch-up: 2s
      # A standby applies a commit some time after it has stored it.
      allow: [stale-reads]
      operations:
        add:
          run: Sql -h ${{ server }} -c 'insert into items values (${{ value }})'
          failed: { text: [read-only transaction, Connection refused] }
        read:
          run: Sql -h ${{ server }} -c 'table items'
          failed: { text: Connection refused }
  Sql: { command: psql -U postgres -XqAt, env: { LC_ALL: C } }
hosts:
  "p[1:2]": { roles: Postgres }
  c1: {}
stages:
  synchronous:
    - { host: c1, run: "Sql -h p1 -c 'create table items (id int)'" }
    - { host: c1, run: "Sql -h p2 -c 'table items'", within: 30s }
    - host: c1
      run: Sql -h p1 -c 'alter system set synchronous_standby_names = "*"' -c 'select pg_reload_conf()'
    - host: c1
      run: Sql -h p1 -c 'select sync_state from pg_stat_replication'
      expect: sync
      within: 30s
