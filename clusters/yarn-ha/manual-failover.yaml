# yaml-language-server: $schema=../../schemas/scenario.json
# Without automatic failover, both ResourceManagers start in standby until an operator activates
# one. The old one is not notified when another is forced to become active. It finds out at the next
# check of its state store, which runs once per session timeout (hadoop.zk.timeout-ms).
name: an administrator activates ResourceManagers manually
cluster:
  extends: ./yarn-only.yaml
  conf: { yarn-site.xml: { yarn.resourcemanager.ha.automatic-failover.enabled: false } }
start: configured
timeline:
  - { host: all, run: zkServer.sh start }
  - { host: [m1, m2], run: yarn --daemon start resourcemanager }
  - { expect: { count: standby ResourceManager, is: 2 }, for: 15s }
  - { host: m3, run: yarn rmadmin -transitionToActive rm1, expect: { output: "" } }
  - host: m3
    run: yarn rmadmin -transitionToActive rm2
    exit: 255
    expect: { stderr: { contains: "transitionToActive: Node rm1 is already active" } }
  - { host: m3, run: yarn rmadmin -transitionToActive --forceactive rm2, as: forced }
  - expect:
      - { role: ResourceManager, host: m2, is: active }
      - { role: ResourceManager, host: m1, is: standby }
    within: 12s
    since: forced
  - {
      host: m3,
      run: yarn rmadmin -failover rm2 rm1,
      exit: 255,
      expect: { stderr: { contains: "failover: Unknown command" } },
    }
