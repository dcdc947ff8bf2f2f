# The unsafe setting is NO_FSYNC=true in .env.
x-member: &member
  image: etcd
  environment:
    ETCD_DATA_DIR: /etcd-data
    ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
    ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
    ETCD_INITIAL_CLUSTER: e1=http://e1:2380,e2=http://e2:2380,e3=http://e3:2380
    ETCD_UNSAFE_NO_FSYNC: ${NO_FSYNC:-false}
  healthcheck: { test: [CMD, etcdctl, endpoint, health], interval: 10s }

services:
  e1:
    <<: *member
    command: etcd --name e1 --advertise-client-urls http://e1:2379 --initial-advertise-peer-urls http://e1:2380
    ports: ["2379:2379"]
    volumes: ["e1:/etcd-data"]
  e2:
    <<: *member
    command: etcd --name e2 --advertise-client-urls http://e2:2379 --initial-advertise-peer-urls http://e2:2380
    volumes: ["e2:/etcd-data"]
  e3:
    <<: *member
    command: etcd --name e3 --advertise-client-urls http://e3:2379 --initial-advertise-peer-urls http://e3:2380
    volumes: ["./data/e3:/etcd-data"]

volumes: { e1: {}, e2: {} }
