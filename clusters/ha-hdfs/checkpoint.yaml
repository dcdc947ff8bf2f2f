# yaml-language-server: $schema=../../schemas/scenario.json
# On startup, a NameNode replays all edits since the last image. To keep that short, the standby
# writes an image every hour and uploads it to the active NameNode. There is no SecondaryNameNode.
# Only the last two images are kept.
name: the standby writes checkpoints for both NameNodes
tags: long
cluster: ./cluster.yaml
uptime: 0s # the hour counts from the start of the standby
let: { lead: active NameNode, other: standby NameNode }
timeline:
  - { host: m3, run: hdfs dfs -mkdir /a }
  - { wait: { event: hdfs-ha/checkpoint, host: other }, within: 3500s..3790s, shows: [A31, B37] }
  - { wait: { event: hdfs-ha/checkpoint, host: lead }, within: 5s }
  - host: [m1, m2]
    run: ls /root/hdfs/namenode/current
    expect:
      {
        lines:
          {
            some:
              [
                fsimage_0000000000000000000,
                "fsimage_<int as image>",
                "fsimage_<int>.md5",
                seen_txid,
              ],
          },
      }
  - host: all
    run: jps
    expect: { lines: { none: <pid> SecondaryNameNode } }
