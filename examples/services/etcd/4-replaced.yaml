name: a member with an empty disk and a new address replaces e3
cluster: ./cluster.yaml
timeline:
  - { host: e1, run: Etcdctl put colour red, within: 20s }
  - { host: e1, run: "Etcdctl member list | grep http://e3:2380 | cut -d, -f1", as: id }
  - { fault: replace, host: e3, synced: true, as: gone }
  - { host: e1, run: "Etcdctl member remove ${{ id.stdout }}", within: 30s }
  - { heal: gone }
  - { host: e3, run: Wipe }
  - { host: e1, run: "Etcdctl member add e3 --peer-urls http://e3:2380", within: 30s }
  - { configure: Etcd, host: e3, args: [--initial-cluster-state, existing] }
  - { heal: everything }
  - { host: e3, run: Get colour, expect: red, within: 30s }
