pid_file() { echo /tmp/hadoop-root-$1.pid; }
log_of() { echo $HADOOP_HOME/logs/*-$1-*; }
start() { hdfs --daemon start $1; }
state() { page '9870/jmx?qry=Hadoop:service=NameNode,name=NameNodeStatus' "\"State\" : \"$1\""; }
namenode_is_up() { state standby; }
zkfc_is_up() { nc -z $HOSTNAME 8019; }
journalnode_is_up() { nc -z $HOSTNAME 8485; }
datanode_is_up() { grep -q 'successfully registered' $(log_of datanode); }
web() { curl -s -f -m 10 -L -X $1 "http://$HOSTNAME:9870/webhdfs/v1/probe?user.name=root&op=$2" $3; }
serves() { state active && web PUT 'CREATE&overwrite=true' '-T /etc/hosts' && web DELETE DELETE; }
