# The example keeps Redis's defaults, which lose acknowledged writes.
programs:
  Redis:
    command: redis-server ${{ dir }}/redis.conf --appendfsync always --min-replicas-to-write 1
    version: { command: redis-server --version, at-least: "6.2" }
    workload:
      every: 300ms
      operations:
        add:
          run: printf 'sadd items ${{ value }}\nwait 1 1000\n' | Cli -h ${{ server }}
          # Replication is asynchronous, so a write counts only once `wait` reports a replica that has it.
          # That covers a crash of the master, but not every partition.
          ok: { text: { matches: '^1\n[1-9]$' } }
          failed: { text: [READONLY You can't write, NOREPLICAS Not enough] }
  Cli: { version: { command: redis-cli --version, at-least: "6.2" } }
