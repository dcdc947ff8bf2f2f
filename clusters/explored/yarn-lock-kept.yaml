# yaml-language-server: $schema=../../schemas/scenario.json
# The failure mode `yarn-ha/lock-kept` (YARN-11870). A ResourceManager that is forced to standby
# keeps the election lock, so the other one cannot take over. To fix it, restart the ResourceManager.
name: forcing a transition to standby leaves no active ResourceManager
cluster: ../yarn-ha/yarn-only.yaml
let: { old: active ResourceManager, new: standby ResourceManager }
timeline:
  - { host: m3, run: "echo Y | yarn rmadmin -transitionToStandby --forcemanual ${{ old.id }}" }
  - { expect: { count: active ResourceManager, is: 0 }, within: 5s }
  - { expect: { count: active ResourceManager, is: 0 }, for: 20s }
  - { host: old, run: yarn --daemon stop resourcemanager }
  - { expect: { role: ResourceManager, host: new, is: active }, within: 20s }
