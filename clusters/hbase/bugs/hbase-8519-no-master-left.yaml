# yaml-language-server: $schema=../../../schemas/scenario.json
# HBASE-8519, fixed in 0.95.1: the first master died during its initialization, and no master was left.
# - /hbase/running signals that the cluster is up. The active master writes it during its initialization.
# - A backup master that saw the active one disappear found no such znode, mistook that for a cluster
#   shutdown, and exited.
# - Fix: only the deletion of the znode means a shutdown.
name: a backup master takes over from a master that died during initialization
cluster:
  extends: ../cluster.yaml
  without:
    { warning: check/not-modelled, because: the case begins once stop-hbase.sh has stopped HBase }
matrix: { behaviour: [fixed, old] }
timeline:
  - { fault: hbase/behaviour, of: HBASE-8519, is: "${{ matrix.behaviour }}" }
  - { host: m1, run: stop-hbase.sh }
  - { expect: { process: HMaster, host: m2, is: gone }, within: 5s }
  - { host: m1, run: hbase-daemon.sh start master & }
  - { wait: 300ms }
  - { host: m2, run: hbase-daemon.sh start master & }
  - { wait: { event: hbase/master-elected }, within: 10s }
  - { fault: kill, process: HMaster, host: initializing HMaster, as: death }
  - expect: { count: initializing HMaster, is: 1 }
    within: 10s
    since: death
    as: takeover
fails: { by: takeover, when: { behaviour: old } }
