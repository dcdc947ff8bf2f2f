extends: ./postgres.yaml
programs:
  Postgres: { args: [-c, fsync=off] }
