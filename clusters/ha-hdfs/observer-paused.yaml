# yaml-language-server: $schema=../../schemas/scenario.json
# A client moves on from an observer that refuses connections, but not from an unresponsive one: after each timeout
# it retries the same observer. Its reads stall for the whole pause, although the active NameNode is healthy.
name: a client keeps retrying a hung observer NameNode
cluster:
  extends: ./with-observer.yaml
  conf: { core-site.xml: { ipc.client.rpc-timeout.ms: 5000 } }
workloads:
  app: { workload: hdfs-ha/append, host: c1, path: /orders.log, reads: true, every: 1s }
timeline:
  - { wait: 3s }
  - { fault: pause, process: NameNode, host: m3, for: 25s }
  - { wait: 40s }
eventually:
  - { measure: app.longest-outage, is: 23s..38s }
  - { measure: app.lost, is: 0 }
