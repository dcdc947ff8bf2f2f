# One server that syncs its log before it answers.
programs:
  Redis:
    command: redis-server --dir ${{ data }} --protected-mode no --appendonly yes --appendfsync always
    states: { ready: Ready to accept connections }
    workload:
      model: set
      every: 300ms
      operations:
        add: { run: "Cli -h ${{ server }} sadd items ${{ value }}" }
        read: { run: "Cli -h ${{ server }} smembers items" }
  Cli: { command: redis-cli -e }
hosts:
  r1: { roles: Redis }
  c1: {}
