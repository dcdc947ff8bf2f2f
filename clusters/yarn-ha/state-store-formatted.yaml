# yaml-language-server: $schema=../../schemas/scenario.json
# `-format-state-store` runs without a prompt or any safety check. The active ResourceManager
# notices on its next write, and everything looks healthy until then.
name: the state store is formatted while a ResourceManager is active
cluster: ./yarn-only.yaml
let: { lead: active ResourceManager }
timeline:
  - host: m3
    run: yarn resourcemanager -format-state-store
    expect: { stderr: { contains: State store deleted } }
  - { expect: { znode: /rmstore/ZKRMStateRoot, exists: false } }
  - { expect: { role: ResourceManager, host: lead, is: active }, for: 30s }
