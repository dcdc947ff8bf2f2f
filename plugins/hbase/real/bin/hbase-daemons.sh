# Stands in for hbase-daemons.sh.
. /quorate/plugins/hbase/lib.sh
on_hosts regionservers "$@"
