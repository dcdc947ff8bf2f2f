# yaml-language-server: $schema=../../schemas/scenario.json
# The active master restarts while the backup master is disconnected from ZooKeeper. Afterwards, the backup's
# watch reports that /hbase/master has changed. It must set the watch again, or it will miss the next failure.
name: a backup master that missed a restart of the active master still takes over
cluster:
  extends: ./cluster.yaml
  without: { warning: cluster/roles-replaced, because: the backup master has a host of its own }
  hosts:
    m2: { roles: [QuorumPeerMain, DataNode, HRegionServer] }
    m4: { ip: 192.168.0.5, roles: [HMaster] }
  conf:
    backup-masters: |
      m4
uptime: 0s # the backup's last ping must be recent, or its session expires
timeline:
  - { fault: partition, between: [m4, rest], ports: [2181], for: 30s }
  - { fault: kill, process: HMaster, host: m1 }
  - { host: m1, run: hbase-daemon.sh start master }
  - { wait: 40s }
  - { expect: [{ role: HMaster, host: m1, is: active }, { role: HMaster, host: m4, is: backup }] }
  - { fault: kill, process: HMaster, host: m1 }
  - { expect: { role: HMaster, host: m4, is: active }, within: 1m }
