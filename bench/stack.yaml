# A small application of six containers. Redis stands in for its own services, each of which uses the one before it.
x-app: &app
  image: quorate-bench-redis
  restart: unless-stopped
  expose: [6379]

services:
  db:
    image: quorate-bench-postgres
    environment: { POSTGRES_PASSWORD: example }
    expose: [5432]
    healthcheck: { test: pg_isready -h 127.0.0.1, interval: 5s, retries: 10 }
  cache:
    <<: *app
    command: --protected-mode no --appendonly yes
    healthcheck: { test: redis-cli -e ping, interval: 5s }
  api:
    <<: *app
    command: --protected-mode no --replicaof cache 6379
    deploy: { replicas: 2 }
    healthcheck: { test: redis-cli -e ping, interval: 5s }
    depends_on:
      db: { condition: service_healthy }
      cache: { condition: service_healthy }
  worker:
    <<: *app
    command: --protected-mode no --replicaof cache 6379
    depends_on:
      db: { condition: service_healthy }
  proxy:
    <<: *app
    command: --protected-mode no --replicaof api 6379
    depends_on:
      api: { condition: service_healthy }
