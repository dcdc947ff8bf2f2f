# yaml-language-server: $schema=../../schemas/scenario.json
# A node is marked lost after yarn.nm.liveness-monitor.expiry-interval-ms (30 s here) without a
# heartbeat. The ResourceManager checks three times per interval.
name: the ResourceManager detects killed, paused and stopped NodeManagers
cluster: ./yarn-only.yaml
timeline:
  - { fault: kill, process: NodeManager, host: m1, as: kill }
  - { fault: stop, process: NodeManager, host: m2, as: stop }
  - { fault: pause, process: NodeManager, host: m3, as: pause }
  - expect: { event: yarn-ha/node, state: SHUTDOWN }
    within: 2s
    since: stop
    note: it says goodbye
  - expect: { event: yarn-ha/node, state: LOST, times: 2 }
    within: 30s..42s
    since: kill
  - { heal: pause }
  - expect:
      role: NodeManager
      host: m3
      is: registered
    within: 3s
  - { host: m1, run: yarn --daemon start nodemanager }
  - host: m1
    run: yarn node -list -all
    expect: { stdout: { contains: ["Total Nodes:4", LOST, SHUTDOWN] } }
    note: a new port gives it another id, and the old one stays in the list
