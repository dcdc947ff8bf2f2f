pid_file() { echo /tmp/hadoop-root-$1.pid; }
log_of() { echo $HADOOP_HOME/logs/*-$1-*; }
start() { yarn --daemon start $1; }
resourcemanager_is_up() { page 8088/ws/v1/cluster/info '"haState":"STANDBY"'; }
nodemanager_is_up() { grep -q 'Registered with ResourceManager' $(log_of nodemanager); }
serves() { page 8088/ws/v1/cluster/metrics '"activeNodes":[1-9]'; }
