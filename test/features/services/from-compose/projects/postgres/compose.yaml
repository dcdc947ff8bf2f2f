# The unsafe setting is FSYNC=off in .env.
services:
  primary:
    image: postgres
    command: -c fsync=${FSYNC:-on} -c shared_buffers=16MB
    env_file: login.env
    volumes:
      - primary:/var/lib/postgresql/data
      - ./allow-replication.sh:/docker-entrypoint-initdb.d/allow-replication.sh:ro
    healthcheck: { test: "pg_isready -h 127.0.0.1 -U $$POSTGRES_USER", interval: 5s }
  standby:
    image: postgres
    user: postgres
    env_file: login.env
    command:
      - bash
      - -ec
      - |
        [ -s $$PGDATA/PG_VERSION ] ||
          PGPASSWORD=$$POSTGRES_PASSWORD pg_basebackup -h primary -U $$POSTGRES_USER -D $$PGDATA -R -c fast
        chmod 700 $$PGDATA
        exec postgres -c fsync=${FSYNC:-on} -c shared_buffers=16MB
    depends_on:
      primary: { condition: service_healthy }

volumes: { primary: {} }
