# Stands in for start-hbase.sh, for a cluster with a ZooKeeper of its own.
. /quorate/plugins/hbase/lib.sh
"$HBASE_HOME/bin/hbase-daemon.sh" start master
on_hosts regionservers start regionserver
on_hosts backup-masters start master --backup
