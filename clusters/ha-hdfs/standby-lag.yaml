# yaml-language-server: $schema=../../schemas/scenario.json
# The standby reads finalized segments every 60 s, and has the active NameNode start a new one if
# the last is older than 120 s. It therefore lags by up to three minutes. The second scenario also
# reads in-progress segments (dfs.ha.tail-edits.in-progress), every second. A failover needs
# neither, because the new active NameNode reads all edits first.
name: standby lag depends on whether in-progress edits are tailed
cluster:
  extends: ./cluster.yaml
  conf:
    hdfs-site.xml: "${{ matrix.tailing.keys }}"
matrix:
  tailing:
    - { name: finished segments, keys: { dfs.ha.log-roll.period: 120s }, lag: 30s..181s }
    - name: in progress
      keys: { dfs.ha.tail-edits.in-progress: true, dfs.ha.tail-edits.period: 1s }
      lag: 0s..2s
let: { lead: active NameNode, other: standby NameNode }
timeline:
  - { host: m3, run: hdfs dfs -mkdir /a }
  # An edit right after the standby has caught up waits longest.
  - { wait: { event: hdfs-ha/edits-applied, host: other }, within: 181s }
  - { host: m3, run: hdfs dfs -mkdir /orders, as: made }
  - wait: { event: hdfs-ha/edits-applied, host: other }
    within: "${{ matrix.tailing.lag }}"
    since: made
    shows: [B34, A30]
  - { host: m3, run: "hdfs dfs -mkdir /last" }
  - { host: m3, run: "hdfs haadmin -failover ${{ lead.id }} ${{ other.id }}" }
  - { host: m3, run: hdfs dfs -ls -C /, expect: "/a\n/last\n/orders", shows: A29 }
