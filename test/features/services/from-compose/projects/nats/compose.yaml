# The unsafe setting is STORAGE=memory in .env.
x-member: &member
  image: nats
  volumes: [/data, "./request.sh:/request.sh:ro"]
  healthcheck: { test: [CMD, bash, /request.sh, localhost, $$JS.API.INFO] }

services:
  n1:
    <<: *member
    command: --name n1 -js -sd /data --cluster_name c --cluster nats://0.0.0.0:6222 --routes nats://n2:6222,nats://n3:6222
  n2:
    <<: *member
    command: --name n2 -js -sd /data --cluster_name c --cluster nats://0.0.0.0:6222 --routes nats://n1:6222,nats://n3:6222
  n3:
    <<: *member
    command: --name n3 -js -sd /data --cluster_name c --cluster nats://0.0.0.0:6222 --routes nats://n1:6222,nats://n2:6222
  create-stream:
    image: nats
    entrypoint: [bash, /request.sh, n1, $$JS.API.STREAM.CREATE.items]
    command: ['{ "name": "items", "num_replicas": 3, "storage": "${STORAGE:-file}" }']
    volumes: ["./request.sh:/request.sh:ro"]
    depends_on:
      n1: { condition: service_healthy }
      n2: { condition: service_healthy }
      n3: { condition: service_healthy }
