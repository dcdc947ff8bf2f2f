# What stands in for Hadoop's scripts, which Maven Central does not have: options, settings, daemons.
# A launcher names its `script`, reads this file, and calls `launch` or `on_hosts`.
. /quorate/plugins/linux/lib.sh

mode= level=INFO failures=0
while [[ $1 == --* ]]; do
  case $1 in
    --config) HADOOP_CONF_DIR=$2 ;;
    --daemon) mode=$2 ;;
    --loglevel) level=$2 ;;
    *) unsupported "$script" "$1" ;;
  esac
  shift 2 || exit
done

home=$(cd "$(dirname "$0")/.." && pwd)
export HADOOP_HOME=${HADOOP_HOME:-$home} HADOOP_CONF_DIR=${HADOOP_CONF_DIR:-$home/etc/hadoop}
for file in hadoop-env.sh "$script-env.sh"; do
  [[ -f $HADOOP_CONF_DIR/$file ]] && . "$HADOOP_CONF_DIR/$file"
done
for part in COMMON HDFS YARN MAPRED; do
  variable=HADOOP_${part}_HOME
  export "$variable=${!variable:-$HADOOP_HOME}"
done
: "${HADOOP_LOG_DIR:=$HADOOP_HOME/logs}" "${HADOOP_PID_DIR:=/tmp}" "${HADOOP_IDENT_STRING:=$USER}"

fail() { printf '%s\n' "$@" >&2 && exit 1; }

[[ $JAVA_HOME ]] || fail 'ERROR: JAVA_HOME is not set and could not be found.'
# As on a simulated host, a path that looks like a JDK stands for the one that is installed.
jdk='^/.*(java|jdk|jre|jvm)[^/]*(/[^/]*)?/?$'
if [[ ! -d $JAVA_HOME && ${JAVA_HOME,,} =~ $jdk ]]; then
  export JAVA_HOME=$(sed -n 's/^JAVA_HOME=//p' /etc/environment)
fi
[[ -d $JAVA_HOME ]] || fail "ERROR: JAVA_HOME $JAVA_HOME does not exist."
use_software hadoop "$HADOOP_CONF_DIR:$home/share/hadoop/hdfs${HADOOP_CLASSPATH:+:$HADOOP_CLASSPATH}"
JAVA+=(-Xmx512m -Dlog4j.configuration=file:/quorate/plugins/hadoop-common/log4j.properties
  "-Dhadoop.home.dir=$HADOOP_HOME" "-Dhadoop.log.dir=$HADOOP_LOG_DIR" "-Dyarn.log.dir=$HADOOP_LOG_DIR"
  $HADOOP_OPTS)

# launch CLASS SUBCOMMAND ARG...: CLASS is below org.apache.hadoop.
launch() {
  local class=org.apache.hadoop.$1 name=$2 own=${script^^}_${2^^}_OPTS pid
  local pid_file=$HADOOP_PID_DIR/hadoop-$HADOOP_IDENT_STRING-$name.pid
  local log=$HADOOP_LOG_DIR/hadoop-$HADOOP_IDENT_STRING-$name-$HOSTNAME
  shift 2
  JAVA+=("-Dproc_$name" ${!own})
  [[ -f $pid_file ]] && pid=$(<"$pid_file")
  case $mode in
    status) [[ $pid ]] || exit 3; is_alive "$pid"; exit ;;
    stop) stop_daemon; exit 0 ;;
  esac
  [[ ${JAVA[*]} == *client.secure=true* ]] && need_real_stores "${JAVA[*]}"
  if is_alive "$pid"; then
    fail "$name is running as process $pid.  Stop it first and ensure $pid_file file is empty before retry."
  fi
  if [[ ($mode || $name == namenode || $name == zkfc) && ! -d $HADOOP_LOG_DIR ]]; then
    echo "WARNING: $HADOOP_LOG_DIR does not exist. Creating." >&2
    mkdir -p "$HADOOP_LOG_DIR"
  fi
  if [[ -z $mode ]]; then
    local logger=${HADOOP_ROOT_LOGGER:-$level,console}
    # A daemon in the foreground.
    [[ $# == 0 && $name =~ [a-z]node$|manager$|^zkfc$ ]] && JAVA+=("-Dquorate.log=/quorate/run/$$.log") logger+=,RFA
    exec "${JAVA[@]}" $HADOOP_CLIENT_OPTS "-Dhadoop.root.logger=$logger" "$class" "$@"
  fi
  mkdir -p "$HADOOP_PID_DIR"
  spare "$log.out" "$log.log"
  follow "$log.log"
  pid=$(detach "$log.out" "${JAVA[@]}" -Dhadoop.root.logger=INFO,RFA "$class" "$@")
  echo "$pid" >"$pid_file"
  sleep 2
  is_alive "$pid"
}

stop_daemon() {
  local seconds=${HADOOP_STOP_TIMEOUT:-5} left
  is_alive "$pid" && kill "$pid"
  for ((left = seconds; left > 0; left--)); do is_alive "$pid" && sleep 1; done
  if is_alive "$pid"; then
    echo "WARNING: $name did not stop gracefully after $seconds seconds: Trying to kill with kill -9" >&2
    kill -9 "$pid"
  fi
  rm -f "$pid_file"
}

getconf() {
  "${JAVA[@]}" -Dproc_getconf -Dhadoop.root.logger=OFF,console org.apache.hadoop.hdfs.tools.GetConf "$@" 2>/dev/null
}

workers() { sed 's/#.*//' "$HADOOP_CONF_DIR/workers"; }

# on_hosts start|stop DAEMON TITLE HOST...: what start-dfs.sh and the like do for each daemon.
on_hosts() {
  local verb=$1 daemon=$2 user=${script^^}_${2^^}_USER host
  [[ $verb == start ]] && echo "Starting $3" || echo "Stopping $3"
  if [[ -z ${!user} ]]; then
    echo "ERROR: Attempting to operate on $script $daemon as root" >&2
    echo "ERROR: but there is no $user defined. Aborting operation." >&2
    failures=$((failures + 1))
    return
  fi
  for host in "${@:4}"; do
    ssh -n -o ConnectTimeout=10 "$host" "$home/bin/$script" --config "$HADOOP_CONF_DIR" --daemon "$verb" "$daemon" 2>&1 |
      sed "s/^/$host: /" &
  done
  wait
}

# run_jar jar FILE ARG...: the driver of the test jobs needs JUnit to list them.
run_jar() {
  [[ $2 == */hadoop-streaming-* ]] && unsupported hadoop-streaming.jar
  [[ $2 == *examples* && ! -f $2 && ! -d /quorate/software/hadoop-examples ]] && unsupported hadoop-mapreduce-examples.jar
  [[ $2 == *-tests.jar ]] && use_software hadoop "$HADOOP_CONF_DIR:/quorate/software/hadoop-tests/*"
  launch util.RunJar "$@"
}
