# yaml-language-server: $schema=../../schemas/scenario.json
name: all readers pick up a new configuration, including one that was disconnected
note: |
  Push and pull: ZooKeeper notifies each reader that the configuration has changed, and the reader
  fetches the new one. A reader that misses a change gets the latest value on reconnecting.
cluster:
  extends: ../zk-ensemble/cluster.yaml
  plugins: [recipes]
  hosts: { c1: { roles: [config-reader, config-reader] }, c2: { roles: config-reader } }
start: running
timeline:
  - { host: m1, run: zkCli.sh create /config workers=4, as: written }
  - { expect: { count: configured config-reader, is: 3 }, within: 100ms, since: written }
  - { fault: partition, between: [c2, rest], as: cut }
  - { host: m1, run: zkCli.sh set /config workers=8 }
  - { host: m1, run: zkCli.sh set /config workers=16 }
  - {
      shows: B6,
      expect: { event: recipes/config-read, host: c1, text: workers=16, times: 2 },
      within: 1s,
    }
  - { expect: { event: recipes/config-read, host: c2, text: workers=4, times: 1 } }
  - { heal: cut }
  - { expect: { event: recipes/config-read, host: c2, text: workers=16, times: 1 }, within: 20s }
  - { expect: { event: recipes/config-read, host: c2, text: workers=8, times: 0 } }
