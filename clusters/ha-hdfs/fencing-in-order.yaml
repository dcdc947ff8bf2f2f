# yaml-language-server: $schema=../../schemas/scenario.json
# The active NameNode's host loses power, and two fencing methods are configured. sshfence fails
# after 30 s (dfs.ha.fencing.ssh.connect-timeout); then /bin/true succeeds. Including session expiry
# (6 to 12 s) and two connection attempts (40 s), the failover takes 76 to 84 s. With /bin/true
# alone it takes 46 to 54 s.
name: the next fencing method runs when sshfence cannot reach the host
cluster:
  extends: ./cluster.yaml
  conf: { hdfs-site.xml: { dfs.ha.fencing.methods: "sshfence\nshell(/bin/true)" } }
timeline:
  - use: ./steps/namenode-leads-without-zookeeper.yaml
  - let: { old: active NameNode, new: standby NameNode }
  - { fault: power-off, host: old, as: outage }
  - expect: { role: NameNode, host: new, is: active }
    within: 76s..84s
    since: outage
  - expect:
      - { event: hadoop-common/fencing, method: { contains: SshFence }, outcome: failed, times: 1 }
      - { event: hadoop-common/fencing, method: { contains: /bin/true }, outcome: fenced, times: 1 }
  - heal: outage
