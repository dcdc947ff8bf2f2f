# yaml-language-server: $schema=../../schemas/scenario.json
# After kill -9 the lock stays until ZooKeeper expires the session (hadoop.zk.timeout-ms, 10 s). A
# standby does not listen for nodes, so each node waits 15 to 45 s between attempts.
name: the standby takes over when a killed ResourceManager's session expires
cluster: ./yarn-only.yaml
let: { old: active ResourceManager, new: standby ResourceManager }
timeline:
  - { fault: kill, process: ResourceManager, host: old, as: kill }
  - expect: { role: ResourceManager, host: new, is: active }
    within: 6s..14s
    since: kill
    as: takeover
    shows: B23
  - expect:
      znode: /yarn-leader-election/appcluster-yarn/ActiveStandbyElectorLock
      is: { contains: "${{ new.id }}" }
    differs: B21 - the ephemeral node is the lock, and the breadcrumb is persistent
  - expect:
      - znode: /yarn-leader-election/appcluster-yarn/ActiveBreadCrumb
        is: { contains: "${{ new.id }}" }
        owner: "0x0"
        dataVersion: 1
  - expect: { count: registered NodeManager, is: 3 }
    within: 5s..85s
    since: takeover
eventually:
  - { measure: yarn-ha.without-active, is: at most 14s }
