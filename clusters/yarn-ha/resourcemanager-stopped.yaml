# yaml-language-server: $schema=../../schemas/scenario.json
# A clean stop deletes the breadcrumb and closes the session, so the lock is free at once. Nodes that
# look for the new active ResourceManager before it is listening wait 15 to 45 s before they retry.
name: the standby takes over immediately when the active ResourceManager is stopped
cluster:
  extends: ./yarn-only.yaml
  without: [{ warning: check/did-not-last, because: a node may not have noticed the takeover yet }]
let: { old: active ResourceManager, new: standby ResourceManager }
timeline:
  - { fault: stop, process: ResourceManager, host: old, as: stop }
  - expect: { role: ResourceManager, host: new, is: active }
    within: 2s
    since: stop
    as: takeover
  - expect:
      count: registered NodeManager
      is: 3
    within: 95s
    since: takeover
  - { host: old, run: yarn --daemon start resourcemanager }
  - expect: { role: ResourceManager, host: old, is: standby }
    within: 5s
  - { expect: { role: ResourceManager, host: new, is: active }, for: 15s }
