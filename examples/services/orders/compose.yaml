# An API in front of its database. The same three tests exist for pytest, Go and Vitest:
#
#   quorate serve compose.yaml --allow-commands -- pytest
#
# Set BUG=never-reconnects or BUG=no-timeout to see a test fail.
services:
  api:
    image: node:26-slim
    command: node /app/api.mjs
    init: true
    environment: { BUG: "${BUG:-}" }
    volumes: ["./api.mjs:/app/api.mjs:ro"]
    ports: ["8080"]
    depends_on:
      db: { condition: service_healthy }
  db:
    image: redis:8
    command: --appendonly yes --appendfsync always --protected-mode no
    volumes: [/data]
    expose: [6379]
    healthcheck: { test: redis-cli -e ping, interval: 1s, retries: 30 }
