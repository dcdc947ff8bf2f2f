# To upgrade instead, set PATH to the directory of the new build.
name: a rolling restart raises the storage quota
cluster: ./cluster.yaml
workloads: { users: { workload: node/clients, host: c1 } }
timeline:
  - { expect: { measure: users.acknowledged, is: at least 15 }, within: 1m }
  - each: { member: [e1, e2, e3] }
    steps:
      - { configure: Etcd, host: "${{ member }}", env: { ETCD_QUOTA_BACKEND_BYTES: 4000000000 } }
      - { fault: restart, process: Etcd, host: "${{ member }}" }
      - { host: "${{ member }}", run: Etcdctl endpoint health, within: 30s }
      - host: c1
        run: curl -s ${{ member }}:2379/metrics | grep ^etcd_server_quota_backend_bytes
        expect: etcd_server_quota_backend_bytes 4e+09
  - { wait: 1s, as: back }
  - { expect: { measure: users.acknowledged-writes, since: back, is: at least 5 }, within: 1m }
