# yaml-language-server: $schema=../../schemas/scenario.json
# A paused ResourceManager looks like a killed one, except that its host still accepts connections.
# A NodeManager with a heartbeat in flight waits indefinitely for the response
# (ipc.client.rpc-timeout.ms is 0), until the old ResourceManager resumes.
name: NodeManagers keep waiting for a paused ResourceManager
cluster: ./yarn-only.yaml
let: { old: active ResourceManager, new: standby ResourceManager }
timeline:
  - { fault: pause, process: ResourceManager, host: old, as: pause }
  - expect: { role: ResourceManager, host: new, is: active }
    within: 6s..14s
    since: pause
  - expect: { count: active ResourceManager, is: 2 }
    note: the sleeper still believes that it is active
  - { wait: 48s }
  - expect: { event: yarn-ha/node, host: new, times: 0 }
    note: no node has come to the new one
  - { heal: pause }
  - expect:
      - { role: ResourceManager, host: old, is: standby }
      - count: registered NodeManager
        is: 3
        without:
          warning: check/false-later
          because: no node has given up; each reconnects briefly once it notices the failover
    within: 60s
    note: its session has expired, so it steps down before it writes anything
