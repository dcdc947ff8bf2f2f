# A damage may remove dataDir, where the pid file is by default.
mv /root/zookeeper/zookeeper_server.pid /root/server.pid
pid_file() { echo /root/server.pid; }
log_of() { echo /root/zookeeper-3.8.4/logs/*; }
start() { ZOOPIDFILE=/root/server.pid zkServer.sh start; }
mode() { echo srvr | nc -w 2 $HOSTNAME 2181 | grep -Eq "Mode: ($1)"; }
server_is_up() { mode follower; }
serves() { mode 'leader|follower' && zkCli.sh -server $HOSTNAME create -s /probe; }
