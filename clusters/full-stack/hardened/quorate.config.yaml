# The files in conf/ are copies of ../conf, plus the properties marked "Hardened". From this directory:
#
#   npx quorate assess conf
#
# The simulated cluster is almost empty. Check each shortened timeout against your own slowest calls and longest pauses.
limits:
  ZooKeeper:
    limit: 90s
    reason: An election takes seconds, so this leaves much room.
  HDFS:
    limit: 90s
    reason: A writer can wait 60 s for a silent NameNode, and then 15 s for its DataNode.
  HBase:
    limit: 120s
    reason: The regions of a lost master host move only after HDFS has failed over.
  YARN:
    limit: 6m
    reason: A job counts as waiting until it ends, and runs again what a lost node had.
