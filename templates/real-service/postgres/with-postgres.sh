# Runs a command with the programs of PostgreSQL's server on the PATH. Debian and Ubuntu install them elsewhere.
# The newest of their directories may have only a client, so look for `initdb`.
if ! command -v initdb >/dev/null; then
  initdb=$(ls -v /usr/lib/postgresql/*/bin/initdb 2>/dev/null | tail -n 1)
  PATH=${initdb:+${initdb%/*}:}$PATH
fi
exec "$@"
