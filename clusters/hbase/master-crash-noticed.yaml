# yaml-language-server: $schema=../../schemas/scenario.json
# Only the active master's process is killed. Its start script runs `hbase master clear`, which
# deletes the master's znode, and the backup master takes over within seconds.
name: the start script speeds up failover by deleting a crashed master's znode
cluster: ./cluster.yaml
timeline:
  - { fault: kill, process: HMaster, host: m1, as: death }
  - { wait: { event: hbase/master-elected, host: m2 }, within: 6s, since: death }
  - { expect: { role: HMaster, host: m2, is: active }, within: 20s, since: death }
