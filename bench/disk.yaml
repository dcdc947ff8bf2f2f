# The throughput of two databases on an isolated disk, beside an ordinary directory. Run it with `-v` to see the rates.
# PostgreSQL refuses to run as root, and its programs must be on the PATH.
name: throughput
matrix: { isolated: [false, true], fsync: [0ms, 2ms] }
cluster:
  disk: { isolated: "${{ matrix.isolated }}", fsync: "${{ matrix.fsync }}" }
  programs:
    Postgres:
      command: >-
        initdb -U postgres -A trust --no-sync -D ${{ data }}/pg &&
        exec postgres -D ${{ data }}/pg -k ${{ data }}
      env: { LC_ALL: C }
      states: { ready: ready to accept connections }
    Redis:
      command: redis-server --dir ${{ data }} --appendonly yes --appendfsync always
      states: { ready: Ready to accept connections }
    Pgbench: { command: pgbench -h localhost -U postgres, env: { LC_ALL: C, PGDATABASE: postgres } }
    RedisBenchmark: { command: redis-benchmark --csv }
  hosts: { s1: { roles: [Postgres, Redis] } }
timeline:
  - { host: s1, run: Pgbench -i -s 4 2>/dev/null }
  - { host: s1, run: Pgbench -c 4 -T 10 2>&1 | grep ^tps }
  - { host: s1, run: "RedisBenchmark -t set -c 4 -n 10000 | cut -d, -f1,2" }
