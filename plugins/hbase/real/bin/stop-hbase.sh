# Stands in for stop-hbase.sh. It waits for the master on this host.
. /quorate/plugins/hbase/lib.sh
printf 'stopping hbase'
"$HBASE_HOME/bin/hbase" master stop --shutDownCluster &>/dev/null
while [[ -f $HBASE_PID_DIR/hbase-$HBASE_IDENT_STRING-master.pid ]]; do printf . && sleep 1; done
echo
