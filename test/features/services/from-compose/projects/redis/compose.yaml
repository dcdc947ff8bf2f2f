# The unsafe setting is FSYNC=no in .env.
x-sentinel: &sentinel
  image: redis
  # Each rewrites its configuration, so it needs a copy of its own.
  command: sh -c '[ -e sentinel.conf ] || cat /etc/sentinel/sentinel.conf >sentinel.conf; exec redis-sentinel sentinel.conf'
  volumes: ["./sentinel:/etc/sentinel:ro"]
  depends_on:
    master: { condition: service_healthy }

services:
  master:
    image: redis
    command: --protected-mode no --appendonly yes --appendfsync ${FSYNC:-always} --repl-diskless-sync-delay 0
    expose: [6379]
    healthcheck: { test: "redis-cli -e ping" }
  replica:
    image: redis
    command: --protected-mode no --appendonly yes --appendfsync ${FSYNC:-always} --repl-diskless-sync-delay 0 --replicaof master 6379
    depends_on: [master]
  sentinel1: *sentinel
  sentinel2: *sentinel
  sentinel3: *sentinel
