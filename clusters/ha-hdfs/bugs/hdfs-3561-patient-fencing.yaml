# yaml-language-server: $schema=../../../schemas/scenario.json
# HDFS-3561, fixed in 2.0.3-alpha: HDFS was down for 15 minutes after the active NameNode's host
# became unreachable.
# - The winner of the election first asks the old NameNode to step down. Each connection attempt
#   takes 20 s, and there were 46 attempts.
# - Fix: this call has its own retry property, set to one. The failover takes 10 to 12 s for the
#   session to expire, plus two attempts of 20 s. Fencing is /bin/true here.
name: graceful fencing gives up quickly on an unreachable host
cluster: ../cluster.yaml
matrix: { behaviour: [fixed, old] }
let: { old: active NameNode, new: standby NameNode }
timeline:
  - { fault: hdfs-ha/behaviour, of: HDFS-3561, is: "${{ matrix.behaviour }}" }
  - { fault: partition, between: [old, rest], as: cut }
  - expect: { role: NameNode, host: new, is: active }
    within: 46s..60s
    since: cut
    as: takeover
  - { heal: cut }
fails: { by: takeover, when: { behaviour: old } }
