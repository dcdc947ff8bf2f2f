# yaml-language-server: $schema=../../../schemas/scenario.json
# YARN-11622, which Hadoop 3.3.6 has: a ResourceManager stepped down for no reason.
# - ZooKeeper had no quorum for a while. The active ResourceManager could not store a new job, and
#   became standby.
# - ZooKeeper recovered, and the same ResourceManager became active again. Then the failure of the
#   old write was handled, and it became standby once more.
# - Fix: a failure ends only the activation that it belongs to.
name: a late failure of an old write does not demote a reactivated ResourceManager
cluster:
  extends: ../cluster.yaml
  without: { warning: check/not-modelled, because: the bug needs a write that outlives its store }
  conf:
    # The write is tried again after 30 s, when the store that it belongs to is closed.
    yarn-site.xml: { hadoop.zk.retry-interval-ms: 30000 }
matrix: { behaviour: [fixed, old] }
let: { lead: active ResourceManager }
timeline:
  - { fault: yarn-ha/behaviour, of: YARN-11622, is: "${{ matrix.behaviour }}" }
  # The standby one would often win the next election.
  - { host: standby ResourceManager, run: yarn --daemon stop resourcemanager }
  - { fault: kill, process: QuorumPeerMain, host: [m2, m3], as: outage }
  - host: m3
    run: >-
      yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-3.3.6-tests.jar
      sleep -m 1 -r 0 -mt 1000 > /tmp/job.txt 2>&1 &
  - { expect: { count: active ResourceManager, is: 0 }, within: 18s, since: outage }
  - { host: [m2, m3], run: zkServer.sh start, at once: true } # else the store may try a server that is down
  - { expect: { role: ResourceManager, host: lead, is: active }, within: 15s }
  - { expect: { role: ResourceManager, host: lead, is: active }, for: 40s, as: stays }
fails: { by: stays, when: { behaviour: old } }
