extends: ./etcd.yaml
programs:
  Etcd: { args: [--unsafe-no-fsync] }
