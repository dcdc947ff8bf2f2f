# What stands in for the scripts of HBase, which Maven Central does not have: options and settings.
. /quorate/plugins/linux/lib.sh

if [[ $1 == --config ]]; then
  HBASE_CONF_DIR=$2
  shift 2
fi
: "${HBASE_HOME:=$(cd "$(dirname "$0")/.." && pwd)}" "${HBASE_CONF_DIR:=$HBASE_HOME/conf}"
export HBASE_HOME HBASE_CONF_DIR
[[ -f $HBASE_CONF_DIR/hbase-env.sh ]] && . "$HBASE_CONF_DIR/hbase-env.sh"
: "${HBASE_LOG_DIR:=$HBASE_HOME/logs}" "${HBASE_PID_DIR:=/tmp}" "${HBASE_IDENT_STRING:=$USER}"

# Like bin/hbase, it reads the files of the Hadoop beside it.
class_path=$HBASE_CONF_DIR:${HADOOP_CONF_DIR:-/root/hadoop-3.3.6/etc/hadoop}:/quorate/built/hbase
use_software hbase "$class_path:/quorate/built/hbase/helpers.jar"
JAVA+=(-Xmx1g -Dlog4j2.configurationFile=/quorate/plugins/hbase/log4j2.properties -Dhbase.root.logger=WARN
  -Dorg.apache.hbase.thirdparty.io.netty.tryReflectionSetAccessible=true $HBASE_OPTS)

# on_hosts FILE ARG...: runs hbase-daemon.sh on the hosts that a file lists.
on_hosts() {
  local host
  [[ -f $HBASE_CONF_DIR/$1 ]] || return 0
  for host in $(sed 's/#.*//' "$HBASE_CONF_DIR/$1"); do
    ssh -n "$host" "$HBASE_HOME/bin/hbase-daemon.sh" --config "$HBASE_CONF_DIR" "${@:2}" 2>&1 | sed "s/^/$host: /" &
  done
  wait
}
