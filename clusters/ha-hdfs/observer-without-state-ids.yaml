# yaml-language-server: $schema=../../schemas/scenario.json
# dfs.namenode.state.context.enabled is off by default. An observer then responds immediately, even
# if it does not yet have the client's latest write.
name: without state IDs, an observer read misses the client's own write
cluster:
  extends: ./with-observer.yaml
  without: [{ warning: hdfs-ha/no-state-ids, because: this scenario shows the mistake }]
  conf: { hdfs-site.xml: { dfs.namenode.state.context.enabled: false } }
fails: { by: hdfs-ha/reads-own-writes }
timeline:
  # The shell makes /a, and then asks whether the parent of /a/b exists.
  - { host: c1, run: hdfs dfs -mkdir /a /a/b }
