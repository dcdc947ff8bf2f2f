# Stands in for zkServer.sh, which Maven Central does not have. It prints the same lines.
. /quorate/plugins/zookeeper/lib.sh

cfg=$ZOOCFGDIR/${2:-${ZOOCFG:-zoo.cfg}}
[[ $2 == */* ]] && cfg=$2
echo 'ZooKeeper JMX enabled by default' >&2
echo "Using config: $cfg" >&2

# setting KEY [FILE]
setting() { grep -E "^\s*$1\s*=" "${2:-$cfg}" | sed 's/^[^=]*=\s*//; s/\s*$//'; }

# Maven Central does not have the jar of this provider.
if [[ $1 == start* && $(setting metricsProvider.className) == *.PrometheusMetricsProvider ]]; then
  unsupported PrometheusMetricsProvider
fi

[[ $1 == start* && $(setting sslQuorum) == [Tt][Rr][Uu][Ee] ]] && need_real_stores "$(grep '^\s*ssl\.quorum' "$cfg")"

data=$(setting dataDir)
setting dataLogDir >/dev/null
pid_file=${ZOOPIDFILE:-$data/zookeeper_server.pid}
logs=${ZOO_LOG_DIR:-$bin/../logs}
[[ -d $data ]] || mkdir -p "$data"
mkdir -p "$logs"

server=("-Xmx${ZK_SERVER_HEAP:-1000}m" -javaagent:/quorate/built/zookeeper/helpers.jar $SERVER_JVMFLAGS
  $JVMFLAGS org.apache.zookeeper.server.quorum.QuorumPeerMain "$cfg")

start-foreground() {
  "${JAVA[@]}" "-Dquorate.log=/quorate/run/$$.log" "${server[@]}" | tee "/quorate/run/$$.log"
  return "${PIPESTATUS[0]}"
}

start() {
  local log=$logs/zookeeper-$USER-server-$HOSTNAME.out pid
  printf 'Starting zookeeper ... '
  [[ -f $pid_file ]] && pid=$(<"$pid_file")
  if is_alive "$pid"; then
    echo "already running as process $pid."
    return 1
  fi
  rm -f "$log"
  spare "$log"
  pid=$(detach "$log" "${JAVA[@]}" "-Dquorate.log=$log" "${server[@]}")
  printf %s "$pid" >"$pid_file" || { echo 'FAILED TO WRITE PID' && return 1; }
  # Apache's script looks after one second. On a slow machine Java has not read its files by then.
  # The server binds its port before it checks its id and loads its data, so only a later line counts.
  sleep 1
  while is_alive "$pid" && ! grep -qs ' - LOOKING$\|Using checkIntervalMs' "$log" && ((SECONDS < 60)); do
    sleep 0.2
  done
  is_alive "$pid" && echo STARTED && return
  echo 'FAILED TO START'
  return 1
}

stop() {
  printf 'Stopping zookeeper ... '
  if [[ ! -f $pid_file ]]; then
    echo "no zookeeper to stop (could not find file $pid_file)"
    return
  fi
  kill "$(<"$pid_file")"
  rm "$pid_file"
  sleep 1
  echo STOPPED
}

status() {
  local port address mode dynamic
  port=$(setting clientPort)
  address=$(setting clientPortAddress)
  if [[ -z $port ]]; then
    dynamic=$(setting dynamicConfigFile)
    [[ $dynamic ]] && echo 'Client port not found in static config file. Looking in dynamic config file.'
    [[ $(setting "server.$(<"$data/myid")" "$dynamic") =~ \;((.*):)?([0-9]+)$ ]] ||
      unsupported zkServer.sh status without a plain client port
    address=${BASH_REMATCH[2]} port=${BASH_REMATCH[3]}
  fi
  echo "Client port found: $port. Client address: ${address:=localhost}. Client SSL: false."
  # What Apache's script asks with a JVM.
  mode=$(timeout 5 bash -c 'exec 3<>"/dev/tcp/$0/$1" && printf srvr >&3 && grep Mode <&3' "$address" "$port" 2>/dev/null)
  echo "${mode:-Error contacting service. It is probably not running.}"
  [[ $mode ]]
}

case $1 in
  start | start-foreground | stop | status) "$1" ;;
  restart) "$0" stop "${@:2}" && sleep 3 && "$0" start "${@:2}" ;;
  version) exec "${JAVA[@]}" org.apache.zookeeper.version.VersionInfoMain ;;
  *) unsupported zkServer.sh "$1" ;;
esac
