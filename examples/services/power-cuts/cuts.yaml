# Choose another cluster of this directory with, for example, `--param cluster=etcd-unsafe --param role=Etcd`.
name: no acknowledged write is lost when all servers lose power
params: { cluster: redis, role: Redis, cuts: 20, torn: false }
cluster: ./${{ params.cluster }}.yaml
workloads: { users: { workload: node/clients, host: c1 } }
timeline:
  - repeat: ${{ params.cuts }}
    steps:
      - { wait: 1s, as: up }
      - { expect: { measure: users.acknowledged-writes, since: up, is: at least 5 }, within: 1m }
      - { fault: power-off, host: "each ${{ params.role }}", torn: "${{ params.torn }}" }
      - { wait: 1s }
      - { heal: everything }
      - { expect: { cluster: whole }, within: 1m }
  - { wait: 1s, as: back }
  - { expect: { measure: users.acknowledged-writes, since: back, is: at least 5 }, within: 1m }
eventually: { measure: users.lost, is: 0 }
