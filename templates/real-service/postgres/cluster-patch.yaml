# Every scenario starts with synchronous replication, and the old primary can rejoin.
programs:
  Postgres:
    formed-by: synchronous
    command: sh with-postgres.sh ${{ dir }}/start
    version: { command: sh with-postgres.sh postgres --version, at-least: "12" }
    workload:
      every: 300ms
  Sql:
    version: { command: psql --version }
  Wipe: { command: 'rm -r "${{ data }}/pg"' }
  Clone: { command: 'sh with-postgres.sh pg_basebackup -U postgres -D "${{ data }}/pg" -R -c fast' }
