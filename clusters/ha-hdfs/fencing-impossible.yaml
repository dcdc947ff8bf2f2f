# yaml-language-server: $schema=../../schemas/scenario.json
# The active NameNode's host loses power, and sshfence is the only fencing method. It cannot
# connect, so the controller cannot tell whether the old NameNode is still writing. It releases the
# lock, waits a second, and retries. No NameNode is active until the host is back. Then ssh
# connects, finds no process on the port, and succeeds.
name: with only sshfence, the standby cannot take over from a powered-off host
cluster:
  extends: ./cluster.yaml
  without: { warning: hadoop-common/only-sshfence, because: that is what happens here }
  conf: { hdfs-site.xml: { dfs.ha.fencing.methods: sshfence } }
timeline:
  - use: ./steps/namenode-leads-without-zookeeper.yaml
  - let: { old: active NameNode, new: standby NameNode }
  - { fault: power-off, host: old, as: outage }
  - expect:
      { event: hadoop-common/fencing, host: new, method: { contains: SshFence }, outcome: failed }
    within: 76s..83s
    since: outage
  - { expect: { count: active NameNode, is: 0 }, for: 4m }
  - { heal: outage, as: power }
  - expect: { role: NameNode, host: new, is: active }
    within: 30s
    since: power
