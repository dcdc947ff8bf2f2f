# Stands in for stop-dfs.sh.
verb=stop
. /quorate/plugins/hdfs-ha/bin/start-dfs.sh
