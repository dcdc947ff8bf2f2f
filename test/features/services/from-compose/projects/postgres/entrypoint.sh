#!/bin/bash -e
case $1 in -*) set -- postgres "$@" ;; esac
[ "$1" = postgres ] || exec "$@"

if [ "$(id -u)" = 0 ]; then
  chown -R postgres "$PGDATA"
  exec setpriv --reuid postgres --regid postgres --clear-groups "$0" "$@"
fi

chmod 700 "$PGDATA"
if [ ! -s "$PGDATA/PG_VERSION" ]; then
  user=${POSTGRES_USER:-postgres}
  initdb --username "$user" --pwfile <(echo "${POSTGRES_PASSWORD:?is not set}")
  echo 'host all all all scram-sha-256' >>"$PGDATA/pg_hba.conf"
  echo "listen_addresses = '*'" >>"$PGDATA/postgresql.conf"

  # The scripts get a server that listens only on its socket.
  pg_ctl start --wait --options "-c listen_addresses=''"
  [ "${POSTGRES_DB:-postgres}" = postgres ] || createdb --username "$user" "$POSTGRES_DB"
  for script in /docker-entrypoint-initdb.d/*.sh; do
    if [ -e "$script" ]; then bash -e "$script"; fi
  done
  pg_ctl stop --wait
fi
exec "$@"
