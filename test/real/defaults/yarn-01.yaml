name: a stopped ResourceManager starts again at once, as the standby
cluster: quorate/yarn-ha
let: { old: active ResourceManager }
timeline:
  - { fault: stop, process: ResourceManager, host: old }
  - { host: old, run: yarn --daemon start resourcemanager }
  - { expect: { count: active ResourceManager, except: old, is: 1 }, within: 1m }
  - { expect: { role: ResourceManager, host: old, is: standby }, within: 2m }
