# The example overwrites one key, which could hide a lost write. In a set, every write must survive.
programs:
  Etcd:
    version: { command: etcd --version, at-least: "3.4" }
    workload:
      model: set
      keys: null
      clients: 3
      timeout: null
      catch-up: 1s
      operations:
        get: null
        put: null
        add: { run: "Etcdctl --endpoints ${{ server }}:2379 put items/${{ value }} ${{ value }}" }
        read: { run: "Get --endpoints ${{ server }}:2379 --prefix items/" }
  Etcdctl: { version: { command: etcdctl version, at-least: "3.4" } }
  Wipe: null
