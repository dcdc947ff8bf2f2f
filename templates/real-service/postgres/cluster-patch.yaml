# Every scenario starts with synchronous replication, and the old primary can rejoin.
programs:
  Postgres:
    formed-by: synchronous
    # Debian and Ubuntu install the server's programs outside the PATH, so add their directory.
    command: env PATH="$PATH:$(ls -dv /usr/lib/postgresql/*/bin | tail -n 1)" ${{ dir }}/start
  Wipe: { command: 'rm -r "${{ data }}/pg"' }
  Clone: { command: 'pg_basebackup -U postgres -D "${{ data }}/pg" -R -c fast' }
