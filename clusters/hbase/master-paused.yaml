# yaml-language-server: $schema=../../schemas/scenario.json
# The backup master takes over within seconds. But a client first checks twice whether its cached
# master is still running. It therefore waits for two timeouts, which take two minutes by default.
name: a client waits for two timeouts on a paused master
cluster:
  extends: ./cluster.yaml
  conf:
    hbase-site.xml: { hbase.rpc.timeout: 30000, zookeeper.session.timeout: 10000 }
workloads:
  rows: { workload: hbase/rows, host: m3, regions: 1, every: 2s, master: true }
timeline:
  - { wait: 15s }
  - { fault: pause, process: active HMaster }
  - { wait: 70s }
eventually:
  - { measure: rows.longest-outage, is: 59s..66s }
