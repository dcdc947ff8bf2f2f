pid_file() { echo /tmp/hbase-root-$1.pid; }
log_of() { echo /root/hbase-2.5.13/logs/*-$1-*; }
start() { hbase-daemon.sh start $1; }
master_is_up() { grep -q 'Another master is the active master' $(log_of master); }
regionserver_is_up() { grep -q 'Serving as' $(log_of regionserver); }
bean() { page '16010/jmx?qry=Hadoop:service=HBase,name=Master,sub=Server' "\"$1\" ?: [1-9]"; }
serves() { bean masterFinishedInitializationTime && bean numRegionServers; }
