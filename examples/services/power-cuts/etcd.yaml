# The workload is a set, because a later write to the same key could hide a lost one.
extends: ../etcd/cluster.yaml
disk: { isolated: true }
programs:
  Etcd:
    workload:
      model: set
      keys: null
      catch-up: 1s
      operations:
        get: null
        put: null
        add: { run: "Etcdctl --endpoints ${{ server }}:2379 put items/${{ value }} ${{ value }}" }
        read: { run: "Get --endpoints ${{ server }}:2379 --prefix items/" }
