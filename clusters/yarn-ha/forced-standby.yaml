# yaml-language-server: $schema=../../schemas/scenario.json
# The command moves the ResourceManager to standby, but its elector keeps the lock (YARN-11870). The
# other one therefore cannot take over until an operator activates one manually.
name: a ResourceManager that is forced to standby keeps the election lock
cluster: ./yarn-only.yaml
let: { old: active ResourceManager }
timeline:
  - host: m3
    run: yarn rmadmin -transitionToStandby ${{ old.id }}
    exit: 255
    expect: { stderr: { contains: Refusing to manually manage HA state } }
  - { host: m3, run: "echo Y | yarn rmadmin -transitionToStandby --forcemanual ${{ old.id }}" }
  - { expect: { count: active ResourceManager, is: 0 }, for: 2m }
  - expect:
      znode: /yarn-leader-election/appcluster-yarn/ActiveStandbyElectorLock
      is: { contains: "${{ old.id }}" }
  - { host: m3, run: "echo Y | yarn rmadmin -transitionToActive --forcemanual ${{ old.id }}" }
  - { expect: { role: ResourceManager, host: old, is: active }, within: 2s }
